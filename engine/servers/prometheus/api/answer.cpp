#include "prometheus/api/answer.h"

#include "base/gotext.h"

namespace halab::prometheus {

namespace {

std::string_view apiErrorName(ApiErrorType type)
{
    switch (type) {
    case ApiErrorType::BadData:
        return "bad_data";
    case ApiErrorType::Execution:
        return "execution";
    case ApiErrorType::Timeout:
        return "timeout";
    case ApiErrorType::Canceled:
    case ApiErrorType::Left:
        return "canceled";
    case ApiErrorType::Unavailable:
        return "unavailable";
    case ApiErrorType::NotFound:
        return "not_found";
    case ApiErrorType::Internal:
        break;
    }
    return "internal";
}

int apiStatus(ApiErrorType type)
{
    switch (type) {
    case ApiErrorType::BadData:
        return 400;
    case ApiErrorType::Execution:
        return 422;
    case ApiErrorType::Timeout:
    case ApiErrorType::Canceled:
        return 503;
    case ApiErrorType::Left:
        return 499;
    case ApiErrorType::NotFound:
        return 404;
    case ApiErrorType::Internal:
    case ApiErrorType::Unavailable:
        break;
    }
    return 500;
}

} // namespace

std::unexpected<ApiError> invalidParameter(std::string_view name, std::string_view message)
{
    return badData("invalid parameter " + goQuote(name) + ": " + std::string(message));
}

http::Response apiResponse(const ApiResult& result, std::string_view annotations)
{
    http::Response response;
    if (result && result->empty()) {
        response.status = 204;
        return response;
    }
    response.headers.set("Content-Type", "application/json");
    if (result) {
        constexpr std::string_view before = R"({"status":"success","data":)";
        response.body.reserve(before.size() + result->size() + annotations.size() + 1);
        response.body += before;
        response.body += *result;
        response.body += annotations;
        response.body += '}';
        return response;
    }
    response.status = apiStatus(result.error().type);
    json::Writer out;
    out.beginObject().field("status", "error").field("errorType", apiErrorName(result.error().type));
    out.field("error", std::string_view(result.error().message)).endObject();
    response.body = out.take();
    return response;
}

std::string annotationFields(const promql::Annotations& annotations, std::string_view query)
{
    constexpr std::size_t shownMax = 10; // of either kind
    std::string out;
    const auto append = [&](const char* field, const char* kind, const promql::Annotations::Texts& texts) {
        if (texts.empty())
            return;
        json::Writer list;
        list.beginArray();
        std::size_t left = shownMax;
        for (auto text = texts.begin(); text != texts.end() && left > 0; ++text, --left)
            list.string(promql::annotationText(*text, query));
        if (texts.size() > shownMax)
            list.string(std::to_string(texts.size() - shownMax) + " more " + kind + " annotations omitted");
        list.endArray();
        out += std::string(",\"") + field + "\":" + list.text();
    };
    append("warnings", "warning", annotations.warnings());
    append("infos", "info", annotations.infos());
    return out;
}

http::Response plainError(int status, std::string_view text)
{
    auto response = http::plainErrorResponse(status, std::string(text) + "\n");
    response.compression = http::Compression::Never;
    return response;
}

} // namespace halab::prometheus
