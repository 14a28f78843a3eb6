#include "common/output/output_merge.h"

#include "base/edit/line_diff.h"
#include "base/edit/line_merge.h"
#include "base/hash.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/text_file.h"
#include "common/output/renamed_outputs.h"
#include "host/world.h"
#include "redact/messages.h"

#include <algorithm>
#include <ranges>

namespace halab::app {

namespace {

using OutputTexts = std::map<std::string, std::string>;

/// The first line of a list of checksums. The other lines have the format of sha256sum.
constexpr std::string_view checksumsHeader = "# halab-checksums 1\n";
/// The first line of a base. A line with "@" and a path starts each file, and its lines follow behind a "|".
constexpr std::string_view baseHeader = "# halab-base 1\n";

/// Returns the lines of a record, or none if it is missing or has another version.
std::vector<std::string> readRecordLines(const Disk& disk, const std::string& path, std::string_view header)
{
    const std::string text = decodeTextFile(disk.read(path).value_or(""));
    return text.starts_with(header) ? splitAt(text.substr(header.size()), '\n') : std::vector<std::string>();
}

OutputTexts readChecksums(const Disk& disk, const std::string& path)
{
    OutputTexts out;
    for (const std::string& line : readRecordLines(disk, path, checksumsHeader))
        if (const auto gap = line.find("  "); gap != std::string::npos)
            out[line.substr(gap + 2)] = line.substr(0, gap);
    return out;
}

/// Returns the stored texts that have their checksum. A release without bases may have written the files since.
OutputTexts readBase(const Disk& disk, const std::string& path, const OutputTexts& checksums)
{
    OutputTexts out;
    std::string* text = nullptr;
    for (const std::string& line : readRecordLines(disk, path, baseHeader)) {
        if (line.starts_with('@'))
            text = &out[line.substr(1)];
        else if (text != nullptr && line.starts_with('|'))
            *text += line.substr(1) + '\n';
    }
    std::erase_if(out, [&](const auto& file) {
        return !checksums.contains(file.first) || checksums.at(file.first) != sha256Hex(file.second);
    });
    return out;
}

void addToRecords(const std::string& path, std::string_view content, const OutputOptions& options, OutputTexts& out)
{
    const bool isSecret = !options.secretsFolder.empty() && path.starts_with(options.secretsFolder);
    const std::string list = std::string(isSecret ? options.secretsFolder : "") + std::string(outputChecksumsName);
    out.try_emplace(list, checksumsHeader).first->second += sha256Hex(content) + "  " + path + '\n';
    if (isSecret || !options.isExport)
        return;
    std::string& base = out.try_emplace(std::string(outputBaseName), baseHeader).first->second += '@' + path + '\n';
    for (const std::string_view line : edit::splitKeepingBreaks(content))
        base += '|' + std::string(line) + (line.ends_with('\n') ? "" : "\n");
}

/// Collects the text that shows the first conflicts.
class ConflictReport {
public:
    void add(const std::string& path, const std::string& edited, const std::vector<edit::LineConflict>& conflicts)
    {
        const auto secrets = redact::findSecretsInFiles({{path, edited}});
        for (const edit::LineConflict& conflict : conflicts) {
            if (++m_count > shownMax)
                continue;
            m_lines.push_back(path + ':' + std::to_string(conflict.line));
            addSide(I18n::tr("your edit:"), conflict.ours, secrets);
            addSide(I18n::tr("the new export:"), conflict.theirs, secrets);
        }
    }

    std::string text() const
    {
        const auto omitted = int(m_count) - int(shownMax);
        return joined(m_lines, "\n") +
            (omitted > 0 ? '\n' + I18n::tr("%n more conflict|%n more conflicts", nullptr, omitted) : "");
    }

private:
    static constexpr std::size_t shownMax = 3;

    void addSide(const std::string& title, std::vector<std::string> lines, const redact::SecretSet& secrets)
    {
        constexpr std::size_t linesMax = 4;
        if (lines.size() > linesMax) {
            lines.resize(linesMax);
            lines.back() = "…";
        }
        m_lines.push_back("  " + title + (lines.empty() ? ' ' + I18n::tr("no line") : ""));
        for (const std::string& line : lines)
            m_lines.push_back("    " + redact::redactExcerpt(line, secrets));
    }

    std::vector<std::string> m_lines;
    std::size_t m_count = 0;
};

/// Merges a file that both sides have changed. `base` is nullptr if it is not known.
edit::LineMerge mergeOutputFile(
    const std::string* base, const std::string& edited, const std::string& generated, edit::MergeSide winner)
{
    const std::string decoded = decodeTextFile(edited);
    if (base == nullptr)
        return {.text = winner == edit::MergeSide::Ours ? edited : generated,
            .conflicts = edit::listLineDifferences(decoded, generated)};
    edit::LineMerge out = edit::mergeLines(*base, decoded, generated, winner);
    out.text = edit::encodeLikeOriginal(out.text, edited).value_or(out.text);
    return out;
}

} // namespace

Result<MergedOutput> mergeOutput(const std::string& folder, const FileChanges& files, const OutputOptions& options)
{
    const auto machine = makeMachineHost();
    const Disk& disk = machine->host().disk();
    const std::string root = folder + '/';
    auto checksums = readChecksums(disk, root + std::string(outputChecksumsName));
    checksums.merge(readChecksums(disk, root + std::string(options.secretsFolder) + std::string(outputChecksumsName)));
    const OutputTexts base = readBase(disk, root + std::string(outputBaseName), checksums);
    const RenamedOutputs renamed(options.isExport ? checksums : OutputTexts(), files);
    MergedOutput out;
    out.formerNames = renamed.formerNames();
    std::ranges::copy(std::views::keys(checksums), std::back_inserter(out.formerPaths));
    ConflictReport conflicts;
    for (const auto& [path, change] : files.files) {
        const std::string generated(change.content.value_or(""));
        if (change.content)
            addToRecords(path, generated, options, out.records);
        const std::string source = disk.exists(root + path) ? path : renamed.formerPathOf(path);
        if (const auto file = disk.follow(root + source); !file || !file->isRegular)
            continue;
        if (source != path)
            out.movedPaths.push_back(source);
        auto edited = disk.read(root + source);
        HALAB_TRY(edited);
        const bool isKept = !options.keptFolder.empty() && path.starts_with(options.keptFolder);
        if (change.content == std::string_view(*edited) || (!isKept && sha256Hex(*edited) == checksums[source]))
            continue;
        if (isKept || (change.content && sha256Hex(generated) == checksums[source])) {
            out.editedTexts[path] = std::move(*edited);
            continue;
        }
        const bool prefersGenerated = options.onConflict == ConflictChoice::Generated;
        edit::LineMerge merge = mergeOutputFile(base.contains(source) ? &base.at(source) : nullptr, *edited, generated,
            prefersGenerated ? edit::MergeSide::Theirs : edit::MergeSide::Ours);
        if (!options.secretsFolder.empty() && path.starts_with(options.secretsFolder))
            std::ranges::fill(merge.conflicts, edit::LineConflict{.line = 1, .ours = {"***"}, .theirs = {"***"}});
        if (options.onConflict == ConflictChoice::Undecided)
            conflicts.add(source, *edited, merge.conflicts);
        if (prefersGenerated && !merge.conflicts.empty())
            out.replacedTexts[source] = *edited;
        if (change.content && merge.text != generated)
            out.editedTexts[path] = std::move(merge.text);
    }
    out.conflicts = conflicts.text();
    return out;
}

} // namespace halab::app
