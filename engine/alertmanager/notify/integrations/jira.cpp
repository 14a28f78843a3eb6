// The Jira integration keeps one issue per alert group. It searches for the issue by label, creates or updates it, and
// transitions it when the alerts fire or resolve. Source: Alertmanager 0.33 notify/jira.

#include "alertmanager/config/free_value.h"
#include "alertmanager/notify/http_notifier.h"
#include "alertmanager/notify/integrations/integrations.h"
#include "alertmanager/notify/integrations/json_answer.h"
#include "alertmanager/notify/integrations/json_fields.h"
#include "alertmanager/notify/templated_value.h"
#include "alertmanager/notify/truncate.h"
#include "base/gotext.h"
#include "base/hash.h"

#include <algorithm>
#include <map>

namespace halab::alertmanager {

namespace {

class Jira : public HttpNotifier {
public:
    using HttpNotifier::HttpNotifier;

private:
    /// The request whose response is awaited. Each response determines the next request.
    enum class Step { Search, Write, ListTransitions, Move };
    /// The state of one notification attempt across its requests.
    struct Progress {
        Step step = Step::Search;
        std::string issue = {}; ///< Key of the issue that the search found; empty if it found none.
        std::optional<bool> isDone = {}; ///< Whether that issue's status is done; std::nullopt if it has no status.
        std::string transition = {}; ///< Name of the transition to apply to the issue.
    };
    using Members = std::map<std::string, json::Value>;

    static Progress& progress(Attempt& attempt) { return std::any_cast<Progress&>(attempt.progress); }

    std::optional<Answer> begin(Attempt& attempt) override
    {
        auto& rendering = attempt.rendering;
        const auto project = rendering.text(settings().text("project"));
        if (rendering.error())
            return refuse(
                "failed to look up existing issues: invalid project template or value: " + rendering.error()->message);
        json::Writer json;
        json.beginObject().key("fields").beginArray().string("status").endArray();
        json.field("jql", std::string_view(query(attempt, project))).field("maxResults", 2).endObject();
        attempt.progress = Progress{};
        ask(attempt, Step::Search, "POST", searchUrl(), encoded(std::move(json)));
        return std::nullopt;
    }

    std::optional<Answer> beginDraft(Attempt& attempt) override
    {
        attempt.progress = Progress{};
        auto body = issueBody(attempt);
        if (!body)
            return refuse(body.error().message);
        ask(attempt, Step::Write, "POST", urlOf("issue"), std::move(*body));
        return std::nullopt;
    }

    static std::string labelOf(const Attempt& attempt) { return "ALERT{" + sha256Hex(attempt.context.groupKey) + "}"; }

    /// Builds the JQL query for the group's issue. A firing group can also match a recently resolved issue, to reopen
    /// it.
    std::string query(const Attempt& attempt, const std::string& project) const
    {
        std::string text;
        if (settings().isSet("wont_fix_resolution")) {
            const auto others = "resolution != " + goQuote(settings().text("wont_fix_resolution"));
            // The query of 0.28 matches no open issue, so each notification creates a new one.
            text = isFirst() ? others + " and " : "(resolution is EMPTY or " + others + ") and ";
        }
        const auto minutes = std::chrono::duration_cast<std::chrono::minutes>(settings().duration("reopen_duration"));
        if (attempt.rendering.isFiring() && settings().isSet("reopen_transition") && minutes.count() > 0)
            text += "(resolutiondate is EMPTY OR resolutiondate >= -" + std::to_string(minutes.count()) + "m) and ";
        else
            text += "statusCategory != Done and ";
        return text + "project=" + goQuote(project) + " and labels=" + goQuote(labelOf(attempt)) +
            " order by status ASC,resolutiondate DESC";
    }

    /// Returns true when emulating 0.28, which introduced the integration. 0.25 lacks it, and behaves like the newest
    /// release here.
    bool isFirst() const { return traits().knows(v0_28) && !traits().knows(v0_33); }

    std::string urlOf(const std::string& path) const
    {
        const auto base = settings().text("api_url");
        return urlWith(base, (base.ends_with('/') ? "" : "/") + path);
    }

    /// Returns the URL of the search endpoint, which is different in Jira Cloud.
    std::string searchUrl() const
    {
        const auto type = settings().text("api_type");
        const auto url = parseUrl(settings().text("api_url"));
        if (type != "cloud" && (type != "auto" || !url || !url->host.ends_with("atlassian.net")))
            return urlOf("search");
        auto text = urlOf("search/jql");
        static constexpr std::string_view second = "/rest/api/2/";
        if (const auto at = text.find(second); at != std::string::npos)
            text.replace(at, second.size(), "/rest/api/3/");
        return text;
    }

    static void ask(Attempt& attempt, Step step, const char* method, std::string url, std::string body)
    {
        progress(attempt).step = step;
        HttpMessage message{
            .url = std::move(url), .body = std::move(body), .method = method, .agent = "Go-http-client/1.1"};
        message.headers.add("Accept-Language", "en");
        attempt.toSend.push_back(std::move(message));
    }

    Answer judge(Attempt& attempt, const http::Response& response) override
    {
        auto answer = check(response.status, response.body, {429});
        if (answer.error) {
            answer.error->message = told(attempt, answer.error->message);
            return answer;
        }
        switch (progress(attempt).step) {
        case Step::Search:
            return found(attempt, response);
        case Step::Write:
            return written(attempt);
        case Step::ListTransitions:
            return listed(attempt, response);
        case Step::Move:
            return {};
        }
        return {};
    }

    /// Handles a request that got no response. Unlike the other integrations, Jira does not retry.
    Answer judgeSilence(const Attempt& attempt, const Error& error) const override
    {
        return refuse(told(attempt, error.message));
    }

    static std::string told(const Attempt& attempt, const std::string& text)
    {
        const auto& progress = std::any_cast<const Progress&>(attempt.progress);
        if (progress.step == Step::Search)
            return "failed to look up existing issues: HTTP request to JIRA API: " + text;
        if (progress.step == Step::Write)
            return "failed to " + attempt.sent.method + " request to " + goQuote(pathOf(progress)) + ": " + text;
        return text;
    }

    static std::string pathOf(const Progress& progress)
    {
        return progress.issue.empty() ? "issue" : "issue/" + progress.issue;
    }

    Answer found(Attempt& attempt, const http::Response& response)
    {
        const auto json = jsonAnswer(response.body);
        if (!json)
            return refuse("failed to look up existing issues: " + json.error().message);
        const auto& issues = (*json)["issues"];
        const auto& first = issues.at(0);
        auto& found = progress(attempt);
        found.issue = first["key"].text();
        if (const auto& status = first["fields"]["status"]; !status.isNull())
            found.isDone = status["statusCategory"]["key"].text() == "done";
        if (issues.size() > 1)
            host().trace().log("warn", "", "more than one issue matched, selecting the most recently resolved",
                {{"integration", config().type}, {"group_key", attempt.context.groupKey},
                    {"selected_issue", found.issue}});
        if (issues.size() == 0 && !attempt.rendering.isFiring())
            return {};
        auto body = issueBody(attempt);
        if (!body)
            return refuse(body.error().message);
        ask(attempt, Step::Write, issues.size() == 0 ? "POST" : "PUT", urlOf(pathOf(found)), std::move(*body));
        return {};
    }

    /// Renders the template `source`. Errors start with `name`, which is upstream's name for the field.
    static Result<std::string> part(Rendering& rendering, const std::string& source, const std::string& name)
    {
        auto text = rendering.text(source);
        if (rendering.error())
            return fail(rendering.error()->kind, name + " template: " + rendering.error()->message);
        return text;
    }

    /// Returns the template of `summary` or `description`. These settings are strings, or since 0.30 blocks.
    std::string sourceOf(const char* key) const
    {
        const auto* block = settings().block(key);
        return block ? block->text("template") : settings().text(key);
    }

    /// Returns true if the issue already exists and the field `key` has `enable_update: false`.
    bool isKept(Attempt& attempt, const char* key) const
    {
        const auto* block = settings().block(key);
        const auto* update = block ? block->find("enable_update") : nullptr;
        return !progress(attempt).issue.empty() && update && std::holds_alternative<bool>(update->value) &&
            !std::get<bool>(update->value);
    }

    Result<std::string> issueBody(Attempt& attempt)
    {
        auto& rendering = attempt.rendering;
        Members fields;
        const auto named = [](const char* member, std::string text) {
            return json::Value(json::Value::Object{{member, json::Value(std::move(text))}});
        };
        const auto summary = part(rendering, sourceOf("summary"), "summary");
        HALAB_TRY(summary);
        const auto project = part(rendering, settings().text("project"), "project");
        HALAB_TRY(project);
        const auto type = part(rendering, settings().text("issue_type"), "issue_type");
        HALAB_TRY(type);
        const auto own = renderValue(settings().anything("fields"), rendering);
        if (rendering.error())
            return fail(rendering.error()->kind, "fields template: " + rendering.error()->message);
        if (!isKept(attempt, "summary"))
            fields["summary"] = json::Value(cut(attempt, *summary, "summary", 255));
        fields["project"] = named("key", *project);
        fields["issuetype"] = type->empty() ? json::Value(json::Value::Object{}) : named("name", *type);
        HALAB_TRY(addDescription(attempt, fields));
        HALAB_TRY(addLabels(attempt, fields));
        const auto priority = part(rendering, settings().text("priority"), "priority");
        HALAB_TRY(priority);
        if (!priority->empty())
            fields["priority"] = named("name", *priority);
        if (own.object())
            for (const auto& [name, value] : *own.object())
                fields.insert_or_assign(name, value);
        json::Writer json;
        json.beginObject();
        writeFreeValue(json.key("fields"), json::Value(json::Value::Object(fields.begin(), fields.end())));
        json.endObject();
        return encoded(std::move(json));
    }

    std::string cut(const Attempt& attempt, const std::string& text, const char* what, std::size_t runes) const
    {
        auto shorter = truncateInRunes(text, runes);
        if (shorter.isCut)
            warnTruncated(what, "group_key", attempt, runes);
        return std::move(shorter.text);
    }

    /// Adds the description to `fields`: a JSON document for API v3, plain text for the other versions.
    Status addDescription(Attempt& attempt, Members& fields) const
    {
        const auto rendered = part(attempt.rendering, sourceOf("description"), "description");
        HALAB_TRY(rendered);
        const auto text = cut(attempt, *rendered, "description", 32'767);
        auto path = parseUrl(settings().text("api_url")) ? parseUrl(settings().text("api_url"))->path : std::string{};
        path.erase(path.find_last_not_of('/') + 1);
        const bool isDocument = path.ends_with("/3");
        if (isKept(attempt, "description") || (isDocument ? trimSpace(text) : text).empty())
            return {};
        if (!isDocument) {
            fields["description"] = json::Value(text);
            return {};
        }
        auto document = json::parse(text);
        if (!document)
            return fail(ErrorKind::InvalidInput, "description template: invalid JSON for API v3");
        fields["description"] = std::move(*document);
        return {};
    }

    Status addLabels(Attempt& attempt, Members& fields) const
    {
        std::vector<std::string> labels;
        for (const auto& source : strings(settings(), "labels")) {
            auto label = part(attempt.rendering, source, "labels[" + std::to_string(labels.size()) + "]");
            HALAB_TRY(label);
            labels.push_back(std::move(*label));
        }
        labels.push_back(labelOf(attempt));
        std::ranges::sort(labels);
        json::Value::Array list;
        for (auto& label : labels)
            list.emplace_back(std::move(label));
        fields["labels"] = json::Value(std::move(list));
        return {};
    }

    /// Called when the issue has been created or updated. Requests its transitions if it must be reopened or resolved.
    Answer written(Attempt& attempt)
    {
        auto& issue = progress(attempt);
        const bool isFiring = attempt.rendering.isFiring();
        issue.transition = settings().text(isFiring ? "reopen_transition" : "resolve_transition");
        if (!issue.issue.empty() && issue.isDone == isFiring && (isFirst() || !issue.transition.empty()))
            ask(attempt, Step::ListTransitions, "GET", urlOf(pathOf(issue) + "/transitions"), {});
        return {};
    }

    Answer listed(Attempt& attempt, const http::Response& response)
    {
        const auto answer = jsonAnswer(response.body);
        if (!answer)
            return refuse(answer.error().message);
        const auto& issue = progress(attempt);
        const auto& transitions = (*answer)["transitions"];
        for (std::size_t i = 0; i < transitions.size(); ++i) {
            if (transitions.at(i)["name"].text() != issue.transition)
                continue;
            json::Writer body;
            body.beginObject().key("transition").beginObject();
            fieldUnlessEmpty(body, "id", transitions.at(i)["id"].text());
            body.endObject().endObject();
            ask(attempt, Step::Move, "POST", urlOf(pathOf(issue) + "/transitions"), encoded(std::move(body)));
            return {};
        }
        return refuse("can't find transition " + issue.transition + " for issue " + issue.issue);
    }
};

} // namespace

std::unique_ptr<Notifier> makeJira(const NotifierParts& parts, const IntegrationConfig& config)
{
    return std::make_unique<Jira>(parts, config);
}

} // namespace halab::alertmanager
