#include "lab/action_wording.h"

#include "base/ascii.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cluster/nodes/faults.h"

#include <algorithm>
#include <array>
#include <span>
#include <utility>

namespace halab::lab {

namespace {

/// Stands for a variable that has no value yet.
constexpr char unknownArgument[] = "…";

/// What follows the verb of an action.
enum class ActionArguments {
    None,
    Step, ///< The ID of a step that has a button.
    Node, ///< A node, optionally followed by words that only the terminal needs.
    NodeAndQuery, ///< A node, optionally followed by a PromQL expression.
    Free, ///< Words that only the terminal needs.
};

struct ActionDefinition {
    std::string_view verb;
    ActionArguments arguments;
    /// The window's instruction, marked for translation. Controls stand between single asterisks. For an action on a
    /// node, it continues "Click NODE" and therefore starts with a space or a comma.
    const char* windowText;
};

constexpr auto actionTable = std::to_array<ActionDefinition>({
    {"alerts", ActionArguments::Node, I18n::trNoop(" and open *Alerts*")},
    {"decisions", ActionArguments::Node, I18n::trNoop(" and open *Decisions*")},
    {"sent", ActionArguments::Node, I18n::trNoop(" and open *Sent*")},
    {"targets", ActionArguments::Node, I18n::trNoop(" and open *Targets*")},
    {"rules", ActionArguments::Node, I18n::trNoop(" and open *Rules*")},
    {"silences", ActionArguments::Node, I18n::trNoop(" and open *Silences*")},
    {"peers", ActionArguments::Node, I18n::trNoop(" and open *Cluster*")},
    {"nflog", ActionArguments::Node, I18n::trNoop(" and open *Notification log*")},
    {"notifications", ActionArguments::Node, I18n::trNoop(" and open *Arrived*")},
    {"log", ActionArguments::Node, I18n::trNoop(" and open *Log*")},
    {"show", ActionArguments::Node, I18n::trNoop(" and open *Configuration*")},
    {"edit", ActionArguments::Node, I18n::trNoop(" and open *Configuration*")},
    {"flag", ActionArguments::Node, I18n::trNoop(" and open *Configuration*, then *Flags*")},
    {"query", ActionArguments::NodeAndQuery, I18n::trNoop(" and open *Expression*")},
    {"plot", ActionArguments::NodeAndQuery, I18n::trNoop(", open *Expression*, and choose *Chart*")},
    {"silence", ActionArguments::Node, I18n::trNoop(", open *Silences*, and click *New silence…*, then *Create*")},
    {"expire", ActionArguments::Node, I18n::trNoop(", open *Silences*, and click *Expire* on the silence")},
    {"silences.save", ActionArguments::Node, I18n::trNoop(", open *Silences*, and click *Save…*")},
    {"silences.import", ActionArguments::Node, I18n::trNoop(", open *Silences*, and click *Import…*")},
    {"why", ActionArguments::Node, I18n::trNoop(", open *Arrived*, and press *Why?*")},
    {"play", ActionArguments::Step, I18n::trNoop("Press *%1*")},
    {"apply", ActionArguments::None, I18n::trNoop("Press *Apply*")},
    {"again", ActionArguments::None, I18n::trNoop("Press *Try this step again*")},
    {"undo", ActionArguments::None, I18n::trNoop("Press *Undo*")},
    {"continue", ActionArguments::None, I18n::trNoop("Press *Continue*")},
    {"status", ActionArguments::None, I18n::trNoop("Look at the topology")},
    {"events", ActionArguments::None, I18n::trNoop("Look at the timeline below the topology")},
    {"samples", ActionArguments::None, I18n::trNoop("Open the tab *Samples*")},
    {"chart", ActionArguments::None, I18n::trNoop("Press the button that draws the chart")},
    {"slider", ActionArguments::Free, I18n::trNoop("Try the slider below")},
    {"faults", ActionArguments::None, I18n::trNoop("Right-click a node or a link")},
    {"export", ActionArguments::Free, I18n::trNoop("Press *Export for real servers*")},
});

const ActionDefinition* findActionDefinition(std::string_view verb)
{
    const auto* found = std::ranges::find(actionTable, verb, &ActionDefinition::verb);
    return found == actionTable.end() ? nullptr : found;
}

struct CardButtonDefinition {
    std::string_view verb;
    CardButton::Kind kind;
    const char* label; ///< Marked for translation.
    const char* page;
};

/// The actions other than faults that a card can have a button for.
constexpr auto cardButtonTable = std::to_array<CardButtonDefinition>({
    {"silence", CardButton::Kind::NewSilence, I18n::trNoop("New silence…"), "silences"},
    {"expire", CardButton::Kind::ExpireSilence, I18n::trNoop("Expire the silence"), "silences"},
    {"silences", CardButton::Kind::OpenPage, I18n::trNoop("Show silences"), "silences"},
    {"decisions", CardButton::Kind::OpenPage, I18n::trNoop("Show decisions"), "groups"},
    {"alerts", CardButton::Kind::OpenPage, I18n::trNoop("Show alerts"), "alerts"},
    {"targets", CardButton::Kind::OpenPage, I18n::trNoop("Show targets"), "targets"},
    {"peers", CardButton::Kind::OpenPage, I18n::trNoop("Show the cluster"), "cluster"},
    {"notifications", CardButton::Kind::OpenPage, I18n::trNoop("Show what arrived"), "notifications"},
    {"log", CardButton::Kind::OpenPage, I18n::trNoop("Show the log"), "log"},
    {"show", CardButton::Kind::OpenPage, I18n::trNoop("Show the configuration"), "config"},
    {"edit", CardButton::Kind::OpenPage, I18n::trNoop("Edit the configuration"), "config"},
    {"flag", CardButton::Kind::ChangeFlag, I18n::trNoop("Change the flag…"), "config"},
});

std::optional<CardButton> cardButtonFor(const TextAction& action)
{
    if (action.arguments.empty() || TextAction::isOpenArgument(action.arguments.front()))
        return std::nullopt;
    const auto& node = action.arguments.front();
    if (const auto* fault = faultNamed(action.verb)) {
        if (fault->isBasic && fault->target == FaultDefinition::Target::Pair && action.arguments.size() == 2 &&
            !action.arguments[1].contains('$'))
            return CardButton{.verb = action.verb,
                .node = node,
                .label = fault->undoesAnother() ? I18n::trNoop("Restore the link") : I18n::trNoop("Cut the link"),
                .otherNode = action.arguments[1]};
        if (fault->button != FaultDefinition::Button::OnCard || action.arguments.size() > 1)
            return std::nullopt;
        return CardButton{.verb = action.verb, .node = node, .label = std::string(fault->label)};
    }
    const auto* found = std::ranges::find(cardButtonTable, action.verb, &CardButtonDefinition::verb);
    if (found == cardButtonTable.end())
        return std::nullopt;
    CardButton out{.kind = found->kind, .verb = action.verb, .node = node, .label = found->label, .page = found->page};
    if (out.kind != CardButton::Kind::ChangeFlag)
        return out;
    out.flag = action.arguments.size() == 2 ? action.arguments[1].substr(0, action.arguments[1].find('=')) : "";
    return out.flag.empty() || TextAction::isOpenArgument(out.flag) ? std::nullopt : std::optional(out);
}

/// Returns how many arguments of a fault name nodes, machines or zones.
std::size_t countFaultTargets(const FaultDefinition& fault, const TextAction& action)
{
    if (fault.target == FaultDefinition::Target::Pair)
        return 2;
    return fault.parameter.key.empty() && !fault.targetsMachineOrZone() ? action.arguments.size() : 1;
}

/// Calls `replace` for each $name in `argument`, and inserts its result.
template <class Replace> void replaceActionVariables(std::string& argument, const Replace& replace)
{
    const auto isInName = [](char c) { return isAsciiDigit(c) || (c >= 'a' && c <= 'z') || c == '_' || c == '-'; };
    for (auto at = argument.find('$'); at != std::string::npos; at = argument.find('$', at)) {
        auto end = at + 1;
        while (end < argument.size() && isInName(argument[end]))
            ++end;
        const auto value = end == at + 1 ? std::string("$") : replace(argument.substr(at + 1, end - at - 1));
        argument.replace(at, end - at, value);
        at += value.size();
    }
}

/// Returns true if a step has the student draw a chart on the page *Expression*.
bool drawsCharts(const Exercise& exercise)
{
    return std::ranges::any_of(exercise.steps, [](const Step& step) {
        return !step.charts.empty() || std::ranges::contains(findTextActions(step.text), "plot", &TextAction::verb);
    });
}

/// Builds an instruction for the window in Markdown or as plain text.
class WindowInstruction {
public:
    explicit WindowInstruction(TextFormat format)
        : m_isMarkdown(format == TextFormat::Markdown)
    {
    }

    std::string forFault(const FaultDefinition& fault, const TextAction& action) const
    {
        const auto label = I18n::tr(fault.label.data());
        const auto& first = action.arguments.front();
        const bool isOpen = TextAction::isOpenArgument(first);
        const auto targets = names(action, countFaultTargets(fault, action));
        if (fault.target == FaultDefinition::Target::Pair)
            return isOpen ? phrase(I18n::tr("Right-click the link and choose *%1*"), {label})
                          : phrase(I18n::tr("Right-click the link between %1 and choose *%2*"), {targets, label});
        if (fault.targetsMachineOrZone())
            return isOpen ? phrase(I18n::tr("Right-click its frame and choose *%1*"), {label})
                          : phrase(I18n::tr("Right-click the frame of %1 and choose *%2*"), {targets, label});
        if (fault.button == FaultDefinition::Button::None && !fault.isBasic)
            return phrase(I18n::tr("Right-click %1 and choose *More faults*, then *%2*"), {targets, label});
        if (fault.button == FaultDefinition::Button::None)
            return phrase(I18n::tr("Right-click %1 and choose *%2*"), {targets, label});
        if (fault.button == FaultDefinition::Button::InEditor)
            return isOpen ? phrase(I18n::tr("Press *%1*"), {label})
                          : phrase(I18n::tr("Press *%2* on %1"), {targets, label});
        return action.arguments.size() > 1 ? phrase(I18n::tr("Press *%2* on %1"), {targets, label})
                                           : phrase(I18n::tr("Click %1, then *%2*"), {targets, label});
    }

    std::string forButton(const CardButton& button, const TextAction& action) const
    {
        if (!button.otherNode.empty())
            return phrase(I18n::tr("Press *%2* on %1, for its link to %3"),
                {names(action, 1), I18n::tr(button.label.c_str()), button.otherNode});
        const auto pattern = button.kind == CardButton::Kind::NewSilence ? I18n::tr("Press *%2* on %1, then *Create*")
                                                                         : I18n::tr("Press *%2* on %1");
        return phrase(pattern, {names(action, 1), I18n::tr(button.label.c_str())});
    }

    std::string forAction(const ActionDefinition& definition, const TextAction& action, const Exercise& exercise) const
    {
        const auto text = action.verb == "query" && drawsCharts(exercise) // the page may still show a chart
            ? I18n::tr(", open *Expression*, and choose *Table*")
            : I18n::tr(definition.windowText);
        if (definition.arguments == ActionArguments::Step)
            return phrase(text, {playTitle(action.arguments.front(), exercise)});
        if (definition.arguments == ActionArguments::None || definition.arguments == ActionArguments::Free)
            return phrase(text, {});
        auto out = formatText(I18n::tr("Click %1"), {names(action, 1)}) + phrase(text, {});
        if (definition.arguments != ActionArguments::NodeAndQuery || action.arguments.size() == 1 ||
            TextAction::isOpenArgument(action.arguments[1]))
            return out;
        const auto query = joined(std::vector(action.arguments.begin() + 1, action.arguments.end()), " ");
        return formatText(I18n::tr("%1. Run %2", "an instruction, and a query"),
            {out, m_isMarkdown ? '`' + query + '`' : quoted(query)});
    }

private:
    static std::string quoted(const std::string& text) { return formatText(I18n::tr("“%1”"), {text}); }

    static std::string playTitle(const std::string& stepId, const Exercise& exercise)
    {
        const auto step = std::ranges::find(exercise.steps, stepId, &Step::id);
        return step == exercise.steps.end() ? stepId : exercise.shown(step->playTitle);
    }

    /// Fills in `pattern`. In plain text, its controls get quotation marks instead of asterisks.
    std::string phrase(const std::string& pattern, std::initializer_list<std::string_view> values) const
    {
        if (m_isMarkdown)
            return formatText(pattern, values);
        std::string plain;
        bool isControl = false;
        for (const auto& part : splitAt(pattern, '*')) {
            plain += isControl ? quoted(part) : part;
            isControl = !isControl;
        }
        return formatText(plain, values);
    }

    /// Lists the first `count` arguments: "a", "a and b", or "a, b and c".
    std::string names(const TextAction& action, std::size_t count) const
    {
        if (TextAction::isOpenArgument(action.arguments.front()))
            return I18n::tr("its card", "what to click");
        std::vector<std::string> shown;
        shown.reserve(count);
        for (const auto& name : std::span(action.arguments).first(count))
            shown.push_back(m_isMarkdown ? "**" + name + "**" : name);
        return joinInWords(shown);
    }

    bool m_isMarkdown;
};

std::string terminalInstruction(const TextAction& action)
{
    if (action.verb == "continue")
        return I18n::tr("Press Enter");
    const auto* definition = findActionDefinition(action.verb);
    auto command = action.verb;
    if (!action.arguments.empty() && (definition == nullptr || definition->arguments != ActionArguments::Step))
        command += ' ' + joined(action.arguments, " ");
    return formatText(I18n::tr("Type `%1`"), {command});
}

/// Returns true if what follows `text` starts a sentence or a list item.
bool isAtSentenceStart(std::string_view text)
{
    const auto last = text.find_last_not_of(' ');
    return last == std::string_view::npos || std::string_view(".?!\n-").contains(text[last]);
}

/// Lowers the first letter if it is one of ASCII or Latin-1, such as the Ö of "Öffne".
std::string withLowercaseStart(std::string text)
{
    constexpr char caseDistance = 'a' - 'A';
    if (text.size() > 1 && text.starts_with('\xC3') && static_cast<unsigned char>(text[1]) < 0x9F)
        text[1] = static_cast<char>(text[1] + caseDistance);
    else if (!text.empty())
        text[0] = lowerAscii(text[0]);
    return text;
}

std::string findFaultActionProblem(const FaultDefinition& fault, const TextAction& action)
{
    using enum FaultDefinition::Target;
    if (fault.target == Link || fault.target == File || fault.target == Flags)
        return "a text cannot name “" + action.verb + "”; use edit or flag for files and flags";
    const auto count = countFaultTargets(fault, action) + (fault.parameter.key.empty() ? 0 : 1);
    if (count == 0)
        return "“" + action.verb + "” needs a node";
    return action.arguments.size() == count ? std::string()
                                            : "“" + action.verb + "” takes " + std::to_string(count) + " arguments";
}

} // namespace

bool TextAction::isOpenArgument(std::string_view argument)
{
    return !argument.empty() && std::ranges::all_of(argument, [](char c) { return c >= 'A' && c <= 'Z'; });
}

std::optional<TextAction> parseTextAction(std::string_view placeholder)
{
    constexpr std::string_view prefix = "do ";
    if (!placeholder.starts_with(prefix))
        return std::nullopt;
    auto words = splitAt(placeholder.substr(prefix.size()), ' ');
    std::erase(words, std::string());
    if (words.empty())
        return TextAction{};
    return TextAction{.verb = words.front(), .arguments = {words.begin() + 1, words.end()}};
}

std::vector<TextAction> findTextActions(std::string_view text)
{
    std::vector<TextAction> out;
    for (auto at = text.find("{{"); at != std::string_view::npos; at = text.find("{{", at + 2))
        if (auto action = parseTextAction(text.substr(at + 2, text.find("}}", at) - at - 2)))
            out.push_back(std::move(*action));
    return out;
}

std::optional<CardButton> findCardButton(std::string_view text)
{
    for (const auto& action : findTextActions(text))
        if (auto button = cardButtonFor(action))
            return button;
    return std::nullopt;
}

bool performsAction(const CardButton& button, const TextAction& action) { return cardButtonFor(action) == button; }

bool resolveActionVariables(TextAction& action, const ActionVariableResolver& resolve)
{
    bool isComplete = true;
    for (auto& argument : action.arguments) {
        replaceActionVariables(argument, [&](const std::string& name) {
            const auto value = resolve(name);
            isComplete = isComplete && value;
            return value.value_or(unknownArgument);
        });
    }
    return isComplete;
}

std::string findActionProblem(
    const TextAction& action, const Exercise& exercise, const std::function<bool(const std::string&)>& isDefined)
{
    std::string problem;
    for (auto argument : action.arguments) {
        replaceActionVariables(argument, [&](const std::string& name) {
            if (!isDefined(name))
                problem = "$" + name + " is not defined";
            return name;
        });
    }
    const auto* fault = faultNamed(action.verb);
    const auto* definition = findActionDefinition(action.verb);
    if (fault == nullptr && definition == nullptr)
        return "there is no action “" + action.verb + "”";
    if (problem.empty() && fault != nullptr)
        problem = findFaultActionProblem(*fault, action);
    if (!problem.empty())
        return problem;
    std::size_t targetCount = fault != nullptr ? countFaultTargets(*fault, action) : 0;
    switch (definition != nullptr ? definition->arguments : ActionArguments::Free) {
    case ActionArguments::None:
        return action.arguments.empty() ? std::string() : "“" + action.verb + "” takes no arguments";
    case ActionArguments::Step: {
        const auto isNamed = [&](const Step& step) {
            return action.arguments == std::vector{step.id} && !step.playTitle.empty();
        };
        return std::ranges::any_of(exercise.steps, isNamed) ? "" : "“play” needs the ID of a step that has a button";
    }
    case ActionArguments::Node:
    case ActionArguments::NodeAndQuery:
        if (action.arguments.empty())
            return "“" + action.verb + "” needs a node";
        targetCount = 1;
        break;
    case ActionArguments::Free:
        break;
    }
    for (std::size_t i = 0; i < targetCount; ++i) {
        const auto& name = action.arguments[i];
        const bool exists = fault != nullptr && fault->targetsMachineOrZone()
            ? exercise.site.has(fault->target == FaultDefinition::Target::Zone, name).has_value()
            : exercise.node(name) != nullptr;
        if (!exists && !name.starts_with('$') && name != unknownArgument && !TextAction::isOpenArgument(name))
            return "this lab has no “" + name + "”";
    }
    return {};
}

std::string joinInWords(const std::vector<std::string>& items)
{
    const auto leading = joined(std::span(items).first(items.size() - 1));
    return items.size() == 1 ? items.front() : formatText(I18n::tr("%1 and %2"), {leading, items.back()});
}

std::string wordAction(
    const TextAction& action, const Exercise& exercise, TextFormat format, std::string_view precedingText)
{
    const auto* fault = faultNamed(action.verb);
    const auto* definition = findActionDefinition(action.verb);
    // A translation is not validated, so its action may be malformed.
    if (!findActionProblem(action, exercise, [](const std::string&) { return true; }).empty())
        return unknownArgument;
    std::string out;
    if (exercise.controls == Controls::Terminal)
        out = terminalInstruction(action);
    else if (const auto button = action.hasCardButton ? cardButtonFor(action) : std::nullopt)
        out = WindowInstruction(format).forButton(*button, action);
    else if (fault != nullptr)
        out = WindowInstruction(format).forFault(*fault, action);
    else if (definition != nullptr)
        out = WindowInstruction(format).forAction(*definition, action, exercise);
    return isAtSentenceStart(precedingText) ? out : withLowercaseStart(std::move(out));
}

} // namespace halab::lab
