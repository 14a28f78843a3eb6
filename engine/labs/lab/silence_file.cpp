#include "lab/silence_file.h"

#include "base/json.h"

#include <memory>

namespace halab::lab {

namespace {

/// Writes the fields that are needed to create a silence, in the order that the API uses.
void writeSilenceFields(json::Writer& out, const json::Value& silence)
{
    for (const auto* key : {"comment", "createdBy", "endsAt"})
        out.field(key, silence[key].text());
    out.key("matchers").beginArray();
    for (std::size_t i = 0; i < silence["matchers"].size(); ++i) {
        const auto& matcher = silence["matchers"].at(i);
        out.beginObject().field("isEqual", matcher["isEqual"].boolOr(true));
        out.field("isRegex", matcher["isRegex"].boolOr(false));
        out.field("name", matcher["name"].text()).field("value", matcher["value"].text()).endObject();
    }
    out.endArray().field("startsAt", silence["startsAt"].text());
}

/// Returns an error text if `silence` lacks a required field, or an empty string otherwise. Does not check the fields'
/// values.
std::string silenceValidationError(const json::Value& silence)
{
    if (!silence.object())
        return "it is not a silence";
    for (const auto* key : {"startsAt", "endsAt"}) {
        if (!silence[key].string())
            return std::string("it has no “") + key + "”";
    }
    const auto& matchers = silence["matchers"];
    if (!matchers.array() || matchers.size() == 0)
        return "it has no matchers";
    for (std::size_t i = 0; i < matchers.size(); ++i) {
        if (!matchers.at(i)["name"].string() || !matchers.at(i)["value"].string())
            return "a matcher has no name or no value";
    }
    return {};
}

/// Parses the file, and validates that it is a list of silences.
Result<json::Value> parseSilenceFile(std::string_view file)
{
    if (file.size() > silenceFileBytesMax)
        return fail(ErrorKind::Limit, "the file is larger than 4 MiB");
    if (file.find_first_not_of(" \t\r\n") == std::string_view::npos)
        return fail(ErrorKind::InvalidInput, "the file is empty");
    auto list = json::parse(file);
    if (!list)
        return fail(ErrorKind::InvalidInput, "the file is not valid JSON: " + list.error().message);
    if (!list->array())
        return fail(ErrorKind::InvalidInput,
            "the file does not contain a list of silences; “amtool silence query -o json” creates one");
    if (list->size() > silencesInFileMax)
        return fail(ErrorKind::Limit,
            "the file has " + std::to_string(list->size()) + " silences; you can import at most 1000 at once");
    for (std::size_t i = 0; i < list->size(); ++i) {
        if (const auto error = silenceValidationError(list->at(i)); !error.empty())
            return fail(ErrorKind::InvalidInput, "entry " + std::to_string(i + 1) + " of the file: " + error);
    }
    return list;
}

/// Imports a list of silences into an Alertmanager, posting them one at a time. The callbacks of the pending requests
/// keep this object alive.
class SilenceImporter : public std::enable_shared_from_this<SilenceImporter> {
public:
    SilenceImporter(AlertmanagerRequestSender sendRequest, json::Value silences, SilenceImportCallback done)
        : m_sendRequest(std::move(sendRequest))
        , m_silences(std::move(silences))
        , m_done(std::move(done))
    {
    }

    void postNext()
    {
        if (m_index == m_silences.size())
            return m_done(std::move(m_result));
        post(!m_silences.at(m_index)["id"].text().empty());
    }

private:
    void post(bool withId)
    {
        const auto& silence = m_silences.at(m_index);
        json::Writer body;
        body.beginObject();
        if (withId)
            body.field("id", silence["id"].text());
        writeSilenceFields(body, silence);
        http::Request request;
        request.method = "POST";
        request.path = "/api/v2/silences";
        request.headers = {{"Content-Type", "application/json"}};
        request.body = body.endObject().take();
        m_sendRequest(std::move(request), [self = shared_from_this(), withId](const Result<http::Response>& response) {
            self->onResponse(response, withId);
        });
    }

    void onResponse(const Result<http::Response>& response, bool withId)
    {
        if (!response)
            return m_done(std::unexpected(response.error()));
        if (response->status == 404 && withId)
            return post(false); // unknown ID: create a new silence
        if (response->status == 200) {
            ++m_result.acceptedCount;
        } else {
            const auto parsed = json::parse(response->body);
            const auto message = parsed && parsed->object() ? (*parsed)["message"].text()
                : parsed                                    ? parsed->text(response->body)
                                                            : response->body;
            m_result.rejections.push_back(message.substr(0, 300));
        }
        ++m_index;
        postNext();
    }

    AlertmanagerRequestSender m_sendRequest;
    json::Value m_silences;
    SilenceImportCallback m_done;
    std::size_t m_index = 0;
    SilenceImportResult m_result;
};

} // namespace

Result<std::string> exportSilences(std::string_view responseBody)
{
    const auto silences = json::parse(responseBody);
    if (!silences || !silences->array())
        return fail(ErrorKind::InvalidInput, "the answer is not a list of silences");
    json::Writer out;
    out.beginArray();
    for (std::size_t i = 0; i < silences->size(); ++i) {
        const auto& silence = silences->at(i);
        const auto state = silence["status"]["state"].text();
        if (state == "expired")
            continue;
        // The mark allows the next save to replace the file. amtool ignores it.
        out.beginObject().field("savedBy", "HA Lab").field("id", silence["id"].text());
        out.key("status").beginObject().field("state", state).endObject();
        out.field("updatedAt", silence["updatedAt"].text());
        writeSilenceFields(out, silence);
        out.endObject();
    }
    return out.endArray().take() + "\n";
}

Result<std::size_t> countSilences(std::string_view file)
{
    const auto list = parseSilenceFile(file);
    HALAB_TRY(list);
    return list->size();
}

void importSilences(
    const AlertmanagerRequestSender& sendRequest, std::string_view file, const SilenceImportCallback& done)
{
    auto list = parseSilenceFile(file);
    if (!list)
        return done(std::unexpected(list.error()));
    std::make_shared<SilenceImporter>(sendRequest, std::move(*list), done)->postNext();
}

} // namespace halab::lab
