#include "base/durations.h"
#include "base/ordinary_forms.h"
#include "base/text.h"
#include "cli/console/card_text.h"
#include "cli/console/node_request.h"
#include "cli/console/shared_commands.h"
#include "common/cards/answer_cards.h"
#include "common/output/output_file.h"
#include "exercise/exercise.h"
#include "host/disk.h"
#include "lab/silence_file.h"
#include "lab/silence_request.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab::app {

namespace {

constexpr char defaultSilencesFile[] = "silences.json";

/// The arguments of `silence` after the node.
struct SilenceArguments {
    std::vector<model::Matcher> matchers;
    std::optional<Duration> duration;
    std::string comment;
};

/// Parses a word such as job=~db.*, whose double quotes are already removed.
Result<model::Matcher> parseMatcherWord(std::string_view word)
{
    using enum model::Matcher::Type;
    const auto at = word.find_first_of("=!");
    const auto rest = word.substr(at);
    const auto type = rest.starts_with("=~") ? Regex
        : rest.starts_with("!~")             ? NotRegex
        : rest.starts_with("!=")             ? NotEqual
                                             : Equal;
    if (at == 0 || (type == Equal && !rest.starts_with('=')))
        return rejectCommand("“" + std::string(word) + "” is no matcher. Write it like alertname=InstanceDown.");
    const auto value = rest.substr(type == Equal ? 1 : 2);
    auto matcher = model::Matcher::make(type, std::string(word.substr(0, at)), std::string(value));
    return matcher ? matcher : rejectCommand("In “" + std::string(word) + "”: " + matcher.error().message + ".");
}

Result<SilenceArguments> parseSilenceArguments(const std::vector<std::string>& words)
{
    SilenceArguments out;
    bool isInBraces = false;
    for (std::string_view word : words) {
        const bool expectsMatcher = !out.duration && out.comment.empty();
        if (expectsMatcher && word.starts_with('-'))
            return rejectCommand("“silence” takes no flags. For example: silence NODE alertname=InstanceDown 2h.");
        if (expectsMatcher && word.find_first_of("=!") != std::string_view::npos) {
            isInBraces = isInBraces || word.starts_with('{');
            word.remove_prefix(word.starts_with('{') ? 1 : 0);
            word.remove_suffix(word.ends_with(',') || (isInBraces && word.ends_with('}')) ? 1 : 0);
            auto matcher = parseMatcherWord(word);
            HALAB_TRY(matcher);
            out.matchers.push_back(std::move(*matcher));
        } else if (const auto duration = parseAnyDuration(word); duration && !out.duration && out.comment.empty()) {
            out.duration = *duration;
        } else if (expectsMatcher && out.matchers.empty()) { // a bare name is that of an alert
            out.matchers.push_back(parseMatcherWord("alertname=" + std::string(word)).value());
        } else {
            out.comment += (out.comment.empty() ? "" : " ") + std::string(word);
        }
    }
    return out;
}

Status sendSilenceRequest(lab::Session& session, const std::string& node, http::Request request)
{
    const auto response = requestAndWait(session, node, std::move(request));
    HALAB_TRY(response);
    if (response->status != 200)
        return rejectCommand(node + " refuses that: " + trimSpace(response->body));
    return {};
}

CommandResponse createSilence(const CommandCall& call)
{
    constexpr Duration defaultDuration = std::chrono::hours{2}, durationMax = std::chrono::days{3650};
    const auto node = call.node();
    HALAB_TRY(node);
    if (call.words.size() < 2)
        return rejectCommand(call.usageError().error().message + " A matcher looks like alertname=InstanceDown.");
    auto arguments = parseSilenceArguments({call.words.begin() + 1, call.words.end()});
    HALAB_TRY(arguments);
    const auto duration = arguments->duration.value_or(defaultDuration);
    if (arguments->matchers.empty() || duration <= Duration::zero() || duration > durationMax)
        return rejectCommand("A silence needs a matcher, and a duration such as 2h of at most ten years.");
    HALAB_TRY(call.requireAllowedMove({.fault = lab::Challenge::silence, .node = (*node)->name, .otherNode = {}}));
    const auto now = call.session.world().now();
    return toCommandResponse(sendSilenceRequest(call.session, (*node)->name,
        lab::makeSilenceRequest({.matchers = std::move(arguments->matchers),
            .startsAt = now,
            .endsAt = now + duration,
            .createdBy = "student",
            .comment = arguments->comment.empty() ? "created in a terminal" : arguments->comment})));
}

CommandResponse expireSilence(const CommandCall& call)
{
    const auto node = call.node();
    HALAB_TRY(node);
    const auto& name = (*node)->name;
    const auto silences = fetchJson(call.session, name, "/api/v2/silences");
    HALAB_TRY(silences);
    const auto withoutQuotes = [](QString text) { return text.remove(u'"').remove(u'…'); };
    auto cards = silenceCards(*silences, call.session.snapshot());
    cards.removeIf([](const Card& card) { return card.actions.isEmpty(); }); // already expired
    for (std::size_t i = 1; i < call.words.size(); ++i) {
        const auto word = withoutQuotes(QString::fromStdString(call.words[i]));
        const auto isNamed = [&](const Card& card) {
            return card.key.startsWith(word) || withoutQuotes(card.title).contains(word);
        };
        cards.removeIf(std::not_fn(isNamed));
    }
    if (cards.isEmpty())
        return rejectCommand(name + " has no active silence" + (call.words.size() > 1 ? " like that." : "."));
    if (cards.size() > 1)
        return rejectCommand(formatCards(cards, {}) + "\nName one of these by its ID: expire " + name + " ID.");
    HALAB_TRY(call.requireAllowedMove({.fault = lab::Challenge::silence, .node = name, .otherNode = {}}));
    http::Request request;
    request.method = "DELETE";
    request.path = "/api/v2/silence/" + cards.first().key.toStdString();
    return toCommandResponse(sendSilenceRequest(call.session, name, std::move(request)));
}

CommandResponse saveSilences(const CommandCall& call)
{
    const auto node = call.words.size() > 2 ? call.usageError() : call.node();
    HALAB_TRY(node);
    const auto path = call.words.size() == 2 ? call.words[1] : defaultSilencesFile;
    const auto response = fetchPage(call.session, (*node)->name, "/api/v2/silences");
    HALAB_TRY(response);
    const auto file = lab::exportSilences(response->body);
    HALAB_TRY(file);
    HALAB_TRY(writeOutputFile(path, OutputKind::Silences, *file));
    call.session.opened((*node)->name + lab::silencesSavedSuffix);
    return "Saved to " + path + ". Silences in the file: " + std::to_string(lab::countSilences(*file).value_or(0)) +
        ".";
}

CommandResponse importSilencesFile(const CommandCall& call)
{
    const auto node = call.words.size() > 2 ? call.usageError() : call.node();
    HALAB_TRY(node);
    const auto& name = (*node)->name;
    HALAB_TRY(call.requireAllowedMove({.fault = lab::Challenge::silence, .node = name, .otherNode = {}}));
    const auto path = call.words.size() == 2 ? call.words[1] : defaultSilencesFile;
    const auto file = makeMachineHost()->host().disk().readRange(path, 0, lab::silenceFileBytesMax + 1);
    HALAB_TRY(file);
    // Answering from this loop, and not from the sender, keeps the stack flat for a long file.
    std::function<void()> sendNext;
    Result<lab::SilenceImportResult> result;
    lab::importSilences(
        [&](http::Request request, lab::Session::Answer answer) {
            sendNext = [&, request = std::move(request), answer = std::move(answer)] {
                answer(requestAndWait(call.session, name, request));
            };
        },
        *file, [&](Result<lab::SilenceImportResult> outcome) { result = std::move(outcome); });
    while (const auto send = std::exchange(sendNext, nullptr))
        send();
    HALAB_TRY(result);
    auto summary = "Silences imported: " + std::to_string(result->acceptedCount) + ".";
    if (!result->rejections.empty())
        return rejectCommand(summary + " " + name + " has refused the others: " + result->rejections.front());
    return summary;
}

} // namespace

void addSilenceCommands(CommandSet& commands)
{
    const auto add = [&](const char* name, const char* arguments, const char* summary, auto run) {
        commands.add({.name = name,
            .arguments = arguments,
            .summary = summary,
            .group = ConsoleCommand::Group::Silences,
            .completion = ConsoleCommand::Completion::OneNode,
            .nodeKinds = {lab::NodeKind::Alertmanager},
            .page = "silences",
            .run = run});
    };
    add("silence", "NODE MATCHER … [DURATION] [COMMENT]",
        "Creates a silence on an Alertmanager, by default for 2h. For example: silence alertmanager-1 "
        "alertname=InstanceDown job=~db.* 30m planned work",
        createSilence);
    add("expire", "NODE [ID]", "Ends a silence. If there are several, name the start of its ID, or its matcher.",
        expireSilence);
    add("silences.save", "NODE [FILE]", "Saves the silences of an Alertmanager, by default to silences.json.",
        saveSilences);
    add("silences.import", "NODE [FILE]", "Creates the silences of a saved file, by default silences.json.",
        importSilencesFile);
}

} // namespace halab::app
