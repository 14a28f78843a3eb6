#include "running/identity.h"

#include "base/words.h"
#include "deploy/sources/programs.h"
#include "running/facts_reading.h"

namespace halab::running {

namespace identity_detail {

/// Returns the HTTP status of the response for `path`, or 0 if there is none.
int statusOf(const SeenServer& server, const char* path)
{
    const Answer* answer = server.answer(path);
    return answer == nullptr ? 0 : answer->status;
}

Verdict ofAnswer(const Answer& answer)
{
    const auto status = std::to_string(answer.status);
    const auto with = [&](Absence absence, const std::string& text) {
        return Verdict{.absence = absence, .trouble = filled(text, {status})};
    };
    if (!answer.trouble.empty())
        return {.absence = answer.status == 0 ? Absence::Down : Absence::Stranger, .trouble = answer.trouble};
    if (answer.status == 401 || answer.status == 403)
        return with(Absence::Refuses,
            Words::tr("it wants a password or a token, or does not accept yours (status %1). Name a file that has it: "
                      "--http.config.file"));
    if (answer.status == 429)
        return with(
            Absence::Refuses, Words::tr("it allows no more requests at the moment (status %1). Try again later"));
    if (answer.status >= 502 && answer.status <= 504)
        return with(Absence::Down, Words::tr("a proxy answers that it cannot reach the server (status %1)"));
    if (answer.status >= 500)
        return with(Absence::Down, Words::tr("it answers with an error (status %1)"));
    if (answer.status == 400 && answer.body.find("HTTPS server") != std::string::npos)
        return with(Absence::Stranger, Words::tr("it answers over TLS alone. Write https:// in place of http://"));
    if (answer.status == 200)
        return with(Absence::Stranger,
            Words::tr("a web page answers, and neither a Prometheus nor an Alertmanager. It may be a proxy that wants "
                      "you to log in"));
    return with(Absence::Stranger,
        Words::tr("neither a Prometheus nor an Alertmanager answers below this address (status %1). If it has a path, "
                  "name it, too: http://HOST/PATH"));
}

/// Returns whether two timestamps are equal and have a fractional second. Whole seconds are too coarse to identify a
/// process.
bool isSameMoment(const json::Value& a, const json::Value& b)
{
    const auto time = readTime(a);
    return time && time == readTime(b) && *time != std::chrono::floor<std::chrono::seconds>(*time);
}

} // namespace identity_detail

std::string otherProgramOf(const SeenServer& server)
{
    constexpr deploy::Version firstWithPage{.major = 2, .minor = 14};
    const auto build = server.value(buildPath);
    if (auto name = build["application"].text(); !name.empty())
        return name;
    // VictoriaMetrics always reports this version, and no other field.
    if (build["version"].text() == "2.24.0" && build["goVersion"].isNull())
        return "VictoriaMetrics";
    const auto version = deploy::versionOfImage(":" + build["version"].text());
    return version && *version < firstWithPage ? Words::tr("a program such as Thanos or Cortex") : std::string();
}

bool mayBeStarting(const SeenServer& server)
{
    using identity_detail::statusOf;
    return statusOf(server, buildPath) == 503 && statusOf(server, statusPath) == 404;
}

Verdict whyItIsNone(const SeenServer& server)
{
    using namespace identity_detail;
    if (statusOf(server, healthPath) == 200)
        return {.absence = Absence::Starting,
            .trouble = Words::tr("it is starting or stopping, and its API is not ready (status 503). Prometheus can "
                                 "take minutes to read its write-ahead log")};
    if (!server.value(buildPath)["version"].isNull())
        return {.absence = Absence::Stranger,
            .trouble = filled(Words::tr("%1 answers here, and no Prometheus. Name the Prometheus servers and "
                                        "Alertmanagers themselves"),
                {server.program.empty() ? Words::tr("a program with the same API") : server.program})};
    // Each program returns 404 for the other's endpoint, so any other status is more informative.
    const Answer &first = *server.answer(buildPath), &second = *server.answer(statusPath);
    return ofAnswer(second.status == 404 ? first : second);
}

bool areOneServer(const SeenServer& a, const SeenServer& b)
{
    using identity_detail::isSameMoment;
    if (!a.answered() || !b.answered() || a.kind != b.kind)
        return false;
    if (a.kind == deploy::Kind::Alertmanager) {
        const auto its = a.value(statusPath), others = b.value(statusPath);
        const auto name = its["cluster"]["name"].text();
        return name == others["cluster"]["name"].text() &&
            (name.empty() ? isSameMoment(its["uptime"], others["uptime"])
                          : its["uptime"].text() == others["uptime"].text());
    }
    const auto isAlike = [&](const char* path) { return readTexts(a.value(path)) == readTexts(b.value(path)); };
    return isSameMoment(a.value(runtimePath)["startTime"], b.value(runtimePath)["startTime"]) &&
        isAlike("/api/v1/status/config") && isAlike("/api/v1/status/flags");
}

} // namespace halab::running
