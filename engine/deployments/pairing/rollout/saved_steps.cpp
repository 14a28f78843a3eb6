#include "pairing/rollout/saved_steps.h"

#include "base/display_escape.h"
#include "base/i18n.h"
#include "base/text.h"
#include "deploy/pair_files.h"
#include "deploy/paths.h"

namespace halab::pairing {

namespace {

/// Escapes a line of Markdown, so that a name from the user's files cannot become HTML, a link or an image.
std::string escapeMarkdownLine(const std::string& text)
{
    std::string out;
    for (const char c : escapeLineForDisplay(text))
        out += !std::string_view("\\`<[*").contains(c) ? std::string{c} : std::string{'\\', c};
    return out;
}

std::string formatList(const std::string& title, const std::vector<std::string>& items)
{
    const auto formatItem = [](const std::string& item) { return "- " + escapeMarkdownLine(item) + "\n"; };
    return items.empty() ? "" : "\n### " + title + "\n\n" + joined(items, "", formatItem);
}

std::string formatSavedSteps(const std::string& previous, const PairResult& result)
{
    std::string out = previous;
    if (out.empty())
        out = std::string(savedStepsHeader) + "# " + I18n::tr("Rolling out the pair") + "\n\n" +
            I18n::tr("Run the commands one by one, in the folder of this file. Each change has a section. To take all "
                     "of them back, run: halab pair . --undo") +
            "\n";
    out += "\n## " + escapeMarkdownLine(result.headline) + "\n";
    out += formatList(I18n::tr("Warnings"), result.warnings);
    out += "\n### " + I18n::tr("Steps") + "\n";
    int number = 0;
    for (const RolloutStep& step : result.rollout) {
        out += "\n" + std::to_string(++number) + ". " + escapeMarkdownLine(describeStep(step)) + "\n";
        const auto commands = formatCommands(step);
        if (!commands.empty())
            out += "    ~~~sh\n" + joined(commands, "", [](const auto& command) {
                return "    " + escapeLineForDisplay(command) + "\n";
            }) + "    ~~~\n";
    }
    out += formatList(I18n::tr("Not certain"), result.assumptions);
    return out + formatList(I18n::tr("Still single"), result.stillSingle) + formatList(I18n::tr("Notes"), result.notes);
}

} // namespace

Status saveSteps(PairDraft& draft)
{
    if (draft.result().files.empty())
        return {};
    const std::string file = deploy::resolvePath(draft.options().folder, deploy::pairStepsFileName);
    HALAB_TRY(checkIsOwnFile(draft.original(), file, savedStepsHeader));
    draft.write(file, formatSavedSteps(draft.text(file), draft.result()), describeSavedFile());
    return {};
}

Status checkIsOwnFile(const deploy::DeploymentInput& input, const std::string& file, std::string_view header)
{
    const auto found = input.files.find(file);
    if (found == input.files.end() ? !input.unread.contains(file) : found->second.starts_with(header))
        return {};
    return refuse(I18n::tr("HA Lab saves the rollout in %1, but you have a file of that name. Rename it."), {file});
}

std::string describeSavedFile() { return I18n::tr("The commands of the rollout stay with your files."); }

} // namespace halab::pairing
