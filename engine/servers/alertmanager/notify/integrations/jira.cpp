// The Jira integration keeps one issue per alert group. It searches for the issue by label, creates or updates it, and
// transitions it when the alerts fire or resolve. Source: Alertmanager 0.33 notify/jira.

#include "alertmanager/notify/http_notifier.h"
#include "alertmanager/notify/integrations/integrations.h"
#include "alertmanager/notify/integrations/json_fields.h"
#include "alertmanager/notify/integrations/json_response.h"
#include "alertmanager/notify/templated_value.h"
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
    enum class Step { Search, CreateOrUpdate, ListTransitions, Transition };
    /// The state of one notification attempt across its requests.
    struct Progress {
        Step step = Step::Search;
        /// The key of the existing Jira issue found by the search request. Empty if no issue was found.
        std::string issueKey = {};
        /// Whether the Jira issue found by the search is done. std::nullopt if the issue has no status.
        std::optional<bool> isDone = {};
        std::string transition = {}; ///< Name of the transition to apply to the issue.
    };
    using IssueFields = std::map<std::string, json::Value>;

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
        json.field("jql", std::string_view(buildSearchQuery(attempt, project))).field("maxResults", 2).endObject();
        attempt.progress = Progress{};
        queueRequest(attempt, Step::Search, "POST", searchUrl(), encoded(std::move(json)));
        return std::nullopt;
    }

    std::optional<Answer> beginDraft(Attempt& attempt) override
    {
        attempt.progress = Progress{};
        auto body = issueBody(attempt);
        if (!body)
            return refuse(body.error().message);
        queueRequest(attempt, Step::CreateOrUpdate, "POST", apiUrl("issue"), std::move(*body));
        return std::nullopt;
    }

    static std::string groupLabel(const Attempt& attempt)
    {
        return "ALERT{" + sha256Hex(attempt.context.groupKey) + "}";
    }

    /// Builds the JQL query for the group's issue. A firing group can also match a recently resolved issue, to reopen
    /// it.
    std::string buildSearchQuery(const Attempt& attempt, const std::string& project) const
    {
        std::string text;
        if (settings().isSet("wont_fix_resolution")) {
            const auto resolutionFilter = "resolution != " + goQuote(settings().text("wont_fix_resolution"));
            // The query of 0.28 matches no open issue, so each notification creates a new one.
            text = hasV028Behaviour() ? resolutionFilter + " and "
                                      : "(resolution is EMPTY or " + resolutionFilter + ") and ";
        }
        const auto minutes = std::chrono::duration_cast<std::chrono::minutes>(settings().duration("reopen_duration"));
        if (attempt.rendering.isFiring() && settings().isSet("reopen_transition") && minutes.count() > 0)
            text += "(resolutiondate is EMPTY OR resolutiondate >= -" + std::to_string(minutes.count()) + "m) and ";
        else
            text += "statusCategory != Done and ";
        return text + "project=" + goQuote(project) + " and labels=" + goQuote(groupLabel(attempt)) +
            " order by status ASC,resolutiondate DESC";
    }

    /// Returns true when emulating 0.28, which introduced the Jira integration. The real 0.25 has no such integration,
    /// so our emulation of 0.25 uses the newest release's behaviour.
    bool hasV028Behaviour() const { return traits().isAtLeast(v0_28) && !traits().isAtLeast(v0_33); }

    std::string apiUrl(const std::string& path) const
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
            return apiUrl("search");
        auto text = apiUrl("search/jql");
        static constexpr std::string_view apiV2Path = "/rest/api/2/";
        if (const auto at = text.find(apiV2Path); at != std::string::npos)
            text.replace(at, apiV2Path.size(), "/rest/api/3/");
        return text;
    }

    static void queueRequest(Attempt& attempt, Step step, const char* method, std::string url, std::string body)
    {
        progress(attempt).step = step;
        HttpMessage message{
            .url = std::move(url), .body = std::move(body), .method = method, .agent = "Go-http-client/1.1"};
        message.headers.add("Accept-Language", "en");
        attempt.toSend.push_back(std::move(message));
    }

    Answer judge(Attempt& attempt, const http::Response& response) override
    {
        auto result = check(response.status, response.body, {429});
        if (result.error) {
            result.error->message = addErrorContext(attempt, result.error->message);
            return result;
        }
        switch (progress(attempt).step) {
        case Step::Search:
            return onSearchResponse(attempt, response);
        case Step::CreateOrUpdate:
            return onIssueWritten(attempt);
        case Step::ListTransitions:
            return onTransitionsListed(attempt, response);
        case Step::Transition:
            return {};
        }
        return {};
    }

    /// Handles a request that got no response. Unlike the other integrations, Jira does not retry.
    Answer judgeSilence(const Attempt& attempt, const Error& error) const override
    {
        return refuse(addErrorContext(attempt, error.message));
    }

    static std::string addErrorContext(const Attempt& attempt, const std::string& text)
    {
        const auto& progress = std::any_cast<const Progress&>(attempt.progress);
        if (progress.step == Step::Search)
            return "failed to look up existing issues: HTTP request to JIRA API: " + text;
        if (progress.step == Step::CreateOrUpdate)
            return "failed to " + attempt.sent.method + " request to " + goQuote(issuePath(progress)) + ": " + text;
        return text;
    }

    static std::string issuePath(const Progress& progress)
    {
        return progress.issueKey.empty() ? "issue" : "issue/" + progress.issueKey;
    }

    Answer onSearchResponse(Attempt& attempt, const http::Response& response)
    {
        const auto json = parseJsonResponse(response.body);
        if (!json)
            return refuse("failed to look up existing issues: " + json.error().message);
        const auto& issues = (*json)["issues"];
        const auto& first = issues.at(0);
        auto& state = progress(attempt);
        state.issueKey = first["key"].text();
        if (const auto& status = first["fields"]["status"]; !status.isNull())
            state.isDone = status["statusCategory"]["key"].text() == "done";
        if (issues.size() > 1)
            host().trace().log("warn", "", "more than one issue matched, selecting the most recently resolved",
                {{"integration", config().type}, {"group_key", attempt.context.groupKey},
                    {"selected_issue", state.issueKey}});
        if (issues.size() == 0 && !attempt.rendering.isFiring())
            return {};
        auto body = issueBody(attempt);
        if (!body)
            return refuse(body.error().message);
        queueRequest(attempt, Step::CreateOrUpdate, issues.size() == 0 ? "POST" : "PUT", apiUrl(issuePath(state)),
            std::move(*body));
        return {};
    }

    /// Renders the template `source`. Errors start with `name`, which is upstream's name for the field.
    static Result<std::string> renderField(Rendering& rendering, const std::string& source, const std::string& name)
    {
        auto text = rendering.text(source);
        if (rendering.error())
            return fail(rendering.error()->kind, name + " template: " + rendering.error()->message);
        return text;
    }

    /// Returns the template of the `summary` or `description` setting. Each is either a plain string or, since 0.30, a
    /// block that contains the template.
    std::string templateSource(const char* key) const
    {
        const auto* block = settings().block(key);
        return block ? block->text("template") : settings().text(key);
    }

    /// Returns true if the issue already exists and the field `key` has `enable_update: false`.
    bool isUpdateDisabled(Attempt& attempt, const char* key) const
    {
        const auto* block = settings().block(key);
        const auto* update = block ? block->find("enable_update") : nullptr;
        return !progress(attempt).issueKey.empty() && update && std::holds_alternative<bool>(update->value) &&
            !std::get<bool>(update->value);
    }

    Result<std::string> issueBody(Attempt& attempt)
    {
        auto& rendering = attempt.rendering;
        IssueFields fields;
        const auto objectWith = [](const char* member, std::string text) {
            return json::Value(json::Value::Object{{member, json::Value(std::move(text))}});
        };
        const auto summary = renderField(rendering, templateSource("summary"), "summary");
        HALAB_TRY(summary);
        const auto project = renderField(rendering, settings().text("project"), "project");
        HALAB_TRY(project);
        const auto type = renderField(rendering, settings().text("issue_type"), "issue_type");
        HALAB_TRY(type);
        const auto customFields = renderValue(settings().anything("fields"), rendering);
        if (rendering.error())
            return fail(rendering.error()->kind, "fields template: " + rendering.error()->message);
        if (!isUpdateDisabled(attempt, "summary"))
            fields["summary"] = json::Value(truncateAndWarn(*summary, 255, "summary", "group_key", attempt));
        fields["project"] = objectWith("key", *project);
        fields["issuetype"] = type->empty() ? json::Value(json::Value::Object{}) : objectWith("name", *type);
        HALAB_TRY(addDescription(attempt, fields));
        HALAB_TRY(addLabels(attempt, fields));
        const auto priority = renderField(rendering, settings().text("priority"), "priority");
        HALAB_TRY(priority);
        if (!priority->empty())
            fields["priority"] = objectWith("name", *priority);
        if (customFields.object())
            for (const auto& [name, value] : *customFields.object())
                fields.insert_or_assign(name, value);
        json::Writer json;
        json.beginObject();
        json::writeFreeFormJson(json.key("fields"), json::Value(json::Value::Object(fields.begin(), fields.end())));
        json.endObject();
        return encoded(std::move(json));
    }

    /// Adds the description to `fields`: a JSON document for API v3, plain text for the other versions.
    Status addDescription(Attempt& attempt, IssueFields& fields) const
    {
        const auto rendered = renderField(attempt.rendering, templateSource("description"), "description");
        HALAB_TRY(rendered);
        const auto text = truncateAndWarn(*rendered, 32'767, "description", "group_key", attempt);
        auto path = parseUrl(settings().text("api_url")) ? parseUrl(settings().text("api_url"))->path : std::string{};
        path.erase(path.find_last_not_of('/') + 1);
        const bool isDocument = path.ends_with("/3");
        if (isUpdateDisabled(attempt, "description") || (isDocument ? trimSpace(text) : text).empty())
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

    Status addLabels(Attempt& attempt, IssueFields& fields) const
    {
        std::vector<std::string> labels;
        for (const auto& source : strings(settings(), "labels")) {
            auto label = renderField(attempt.rendering, source, "labels[" + std::to_string(labels.size()) + "]");
            HALAB_TRY(label);
            labels.push_back(std::move(*label));
        }
        labels.push_back(groupLabel(attempt));
        std::ranges::sort(labels);
        json::Value::Array list;
        for (auto& label : labels)
            list.emplace_back(std::move(label));
        fields["labels"] = json::Value(std::move(list));
        return {};
    }

    /// Called when the issue has been created or updated. If the issue must be reopened or resolved, requests the list
    /// of its available transitions.
    Answer onIssueWritten(Attempt& attempt)
    {
        auto& state = progress(attempt);
        const bool isFiring = attempt.rendering.isFiring();
        state.transition = settings().text(isFiring ? "reopen_transition" : "resolve_transition");
        if (!state.issueKey.empty() && state.isDone == isFiring && (hasV028Behaviour() || !state.transition.empty()))
            queueRequest(attempt, Step::ListTransitions, "GET", apiUrl(issuePath(state) + "/transitions"), {});
        return {};
    }

    Answer onTransitionsListed(Attempt& attempt, const http::Response& response)
    {
        const auto result = parseJsonResponse(response.body);
        if (!result)
            return refuse(result.error().message);
        const auto& state = progress(attempt);
        const auto& transitions = (*result)["transitions"];
        for (std::size_t i = 0; i < transitions.size(); ++i) {
            if (transitions.at(i)["name"].text() != state.transition)
                continue;
            json::Writer body;
            body.beginObject().key("transition").beginObject();
            fieldUnlessEmpty(body, "id", transitions.at(i)["id"].text());
            body.endObject().endObject();
            queueRequest(
                attempt, Step::Transition, "POST", apiUrl(issuePath(state) + "/transitions"), encoded(std::move(body)));
            return {};
        }
        return refuse("can't find transition " + state.transition + " for issue " + state.issueKey);
    }
};

} // namespace

std::unique_ptr<Notifier> makeJira(const NotifierParts& parts, const IntegrationConfig& config)
{
    return std::make_unique<Jira>(parts, config);
}

} // namespace halab::alertmanager
