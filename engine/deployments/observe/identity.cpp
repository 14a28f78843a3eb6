#include "observe/identity.h"

#include "base/i18n.h"
#include "deploy/sources/programs.h"
#include "observe/facts_reading.h"

namespace halab::observe {

namespace {

/// Returns the HTTP status of the response for `path`, or 0 if there is none.
int httpStatusOf(const ObservedServer& server, const char* path)
{
    const ServerResponse* response = server.findResponse(path);
    return response == nullptr ? 0 : response->status;
}

IdentificationFailure diagnoseResponse(const ServerResponse& response)
{
    const auto status = std::to_string(response.status);
    const auto makeFailure = [&](UnavailableReason reason, const std::string& text) {
        return IdentificationFailure{.reason = reason, .message = formatText(text, {status})};
    };
    if (!response.error.empty())
        return {.reason = response.status == 0 ? UnavailableReason::Down : UnavailableReason::UnknownService,
            .message = response.error};
    if (response.status == 401 || response.status == 403)
        return makeFailure(UnavailableReason::AccessDenied,
            I18n::tr("it wants a password or a token, or does not accept yours (status %1). Name a file that has it: "
                     "--http.config.file"));
    if (response.status == 429)
        return makeFailure(UnavailableReason::AccessDenied,
            I18n::tr("it allows no more requests at the moment (status %1). Try again later"));
    if (response.status >= 502 && response.status <= 504)
        return makeFailure(
            UnavailableReason::Down, I18n::tr("a proxy answers that it cannot reach the server (status %1)"));
    if (response.status >= 500)
        return makeFailure(UnavailableReason::Down, I18n::tr("it answers with an error (status %1)"));
    if (response.status == 400 && response.body.contains("HTTPS server"))
        return makeFailure(UnavailableReason::UnknownService,
            I18n::tr("it answers over TLS alone. Write https:// in place of http://"));
    if (response.status == 200)
        return makeFailure(UnavailableReason::UnknownService,
            I18n::tr("a web page answers, and neither a Prometheus nor an Alertmanager. It may be a proxy that wants "
                     "you to log in"));
    return makeFailure(UnavailableReason::UnknownService,
        I18n::tr("neither a Prometheus nor an Alertmanager answers below this address (status %1). If it has a path, "
                 "name it, too: http://HOST/PATH"));
}

/// Returns whether two timestamps are equal and have a fractional second. Whole seconds are too coarse to identify a
/// process.
bool isSamePreciseTime(const json::Value& a, const json::Value& b)
{
    const auto time = readTime(a);
    return time && time == readTime(b) && *time != std::chrono::floor<std::chrono::seconds>(*time);
}

} // namespace

std::string detectCompatibleProgram(const ObservedServer& server)
{
    constexpr deploy::Version firstWithBuildInfo{.major = 2, .minor = 14};
    const auto build = server.responseJson(buildInfoPath);
    if (auto name = build["application"].text(); !name.empty())
        return name;
    // VictoriaMetrics always reports this version, and no other field.
    if (build["version"].text() == "2.24.0" && build["goVersion"].isNull())
        return "VictoriaMetrics";
    const auto version = deploy::versionOfImage(":" + build["version"].text());
    return version && *version < firstWithBuildInfo ? I18n::tr("a program such as Thanos or Cortex") : std::string();
}

bool mayBeStarting(const ObservedServer& server)
{
    return httpStatusOf(server, buildInfoPath) == 503 && httpStatusOf(server, alertmanagerStatusPath) == 404;
}

IdentificationFailure explainUnidentifiedServer(const ObservedServer& server)
{
    if (httpStatusOf(server, healthPath) == 200)
        return {.reason = UnavailableReason::Starting,
            .message = I18n::tr("it is starting or stopping, and its API is not ready (status 503). Prometheus can "
                                "take minutes to read its write-ahead log")};
    if (!server.responseJson(buildInfoPath)["version"].isNull())
        return {.reason = UnavailableReason::UnknownService,
            .message = formatText(I18n::tr("%1 answers here, and no Prometheus. Name the Prometheus servers and "
                                           "Alertmanagers themselves"),
                {server.compatibleProgram.empty() ? I18n::tr("a program with the same API")
                                                  : server.compatibleProgram})};
    // Each program returns 404 for the other's endpoint, so any other status is more informative.
    const ServerResponse &first = *server.findResponse(buildInfoPath),
                         &second = *server.findResponse(alertmanagerStatusPath);
    return diagnoseResponse(second.status == 404 ? first : second);
}

bool isSameProcess(const ObservedServer& a, const ObservedServer& b)
{
    if (!a.isAvailable() || !b.isAvailable() || a.kind != b.kind)
        return false;
    if (a.kind == deploy::ServerKind::Alertmanager) {
        const auto statusA = a.responseJson(alertmanagerStatusPath), statusB = b.responseJson(alertmanagerStatusPath);
        const auto name = statusA["cluster"]["name"].text();
        return name == statusB["cluster"]["name"].text() &&
            (name.empty() ? isSamePreciseTime(statusA["uptime"], statusB["uptime"])
                          : statusA["uptime"].text() == statusB["uptime"].text());
    }
    const auto hasSameResponse = [&](const char* path) {
        return readStringMap(a.responseJson(path)) == readStringMap(b.responseJson(path));
    };
    return isSamePreciseTime(
               a.responseJson(runtimeInfoPath)["startTime"], b.responseJson(runtimeInfoPath)["startTime"]) &&
        hasSameResponse("/api/v1/status/config") && hasSameResponse("/api/v1/status/flags");
}

} // namespace halab::observe
