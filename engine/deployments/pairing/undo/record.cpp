#include "pairing/undo/record.h"

#include "base/edit/annotated_line.h"
#include "base/hash.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/url.h"
#include "export/plan.h"
#include "pairing/pair.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <span>
#include <utility>

namespace halab::pairing {

namespace {

constexpr std::string_view recordHeader = "halab-pair 2\n", firstRecordHeader = "halab-pair 1\n";
constexpr std::size_t recordedPatchesMax = 500, recordLinesMax = 500'000;

std::string formatFileUndo(const std::string& path, const FileUndo& file)
{
    std::string out = "changed " + escapePath(path) + (file.digest ? " " + formatRecordHash(*file.digest) : "") + "\n";
    if (!file.lineHashes.empty())
        out += " lines " + joined(file.lineHashes, ",") + "\n";
    for (const UndoHunk& hunk : file.hunks) {
        out += formatText(
            " hunk %1 %2 %3\n", {std::to_string(hunk.from), std::to_string(hunk.to), std::to_string(hunk.offset)});
        for (const TextSplice& splice : hunk.splices)
            out += " splice " + std::to_string(splice.offset) + " " + std::to_string(splice.length) +
                (splice.text.empty() ? "" : " " + escapePath(splice.text)) + "\n";
    }
    return out;
}

/// Each function returns false for a line that is not valid.
class UndoRecordParser {
public:
    explicit UndoRecordParser(bool isFirstFormat)
        : m_isFirstFormat(isFirstFormat)
    {
    }

    bool parseLine(std::string_view line)
    {
        const std::size_t depth = edit::indentOf(line);
        const auto words = splitAt(trimmed(line), ' ');
        const Words values = std::span(words).subspan(1);
        if (words.front() == "patch") {
            m_record.emplace_back();
            m_file = nullptr;
            return m_record.size() <= recordedPatchesMax;
        }
        if (depth == 0)
            return !m_record.empty() && parsePatchLine(words.front(), values, m_record.back());
        if (m_file == nullptr || values.empty())
            return false;
        if (words.front() == "splice")
            return parseSplice(values);
        if (m_isFirstFormat) // its other lines described the structure of the file
            return true;
        if (words.front() == "hunk")
            return parseHunk(values);
        m_file->lineHashes = splitAt(values.front(), ',');
        return words.front() == "lines";
    }

    UndoRecord record() && { return std::move(m_record); }

private:
    using Words = std::span<const std::string>;

    template <class Number> static bool parseNumber(std::string_view text, Number& out, int base = 10)
    {
        std::uint32_t value = 0;
        const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value, base);
        out = value;
        return error == std::errc() && end == text.data() + text.size();
    }

    static bool isInsideFolder(const std::string& path)
    {
        return !path.contains('\0') && std::ranges::none_of(splitAt(path, '/'), [](const auto& part) {
            return part.empty() || part == "." || part == ".." || part == ".git";
        });
    }

    bool parsePatchLine(const std::string& key, Words values, RecordedPatch& patch)
    {
        m_file = nullptr;
        if (key == "machines") {
            patch.machines.assign(values.begin(), values.end());
            return validateOptions({.machines = patch.machines}).has_value();
        }
        if (key == "errors") {
            patch.errors.insert(values.begin(), values.end());
            return true;
        }
        if (key == "servers") {
            for (const auto kind : {deploy::ServerKind::Prometheus, deploy::ServerKind::Alertmanager})
                if (std::ranges::contains(values, exports::programName(kind)))
                    patch.kinds.insert(kind);
            return patch.kinds.size() == values.size();
        }
        const std::string path = values.empty() ? "" : percentDecode(values.front());
        if (!isInsideFolder(path))
            return false;
        if (key == "deployment") {
            patch.deployment = path;
            return values.size() == 1;
        }
        if (key == "added")
            return values.size() == 2 && parseNumber(values.back(), patch.addedFiles[path], 16);
        if (key != "changed" || patch.changedFiles.contains(path))
            return false;
        m_file = &patch.changedFiles[path];
        return values.size() == 1 || parseNumber(values.back(), m_file->digest, 16);
    }

    bool parseHunk(Words values)
    {
        UndoHunk& hunk = m_file->hunks.emplace_back();
        return values.size() == 3 && parseNumber(values[0], hunk.from) && parseNumber(values[1], hunk.to) &&
            parseNumber(values[2], hunk.offset);
    }

    bool parseSplice(Words values)
    {
        if (m_file->hunks.empty()) // format 1 counts from the start of the file
            m_file->hunks.emplace_back();
        TextSplice& splice = m_file->hunks.back().splices.emplace_back();
        if (values.size() == 3)
            splice.text = percentDecode(values.back());
        return values.size() >= 2 && parseNumber(values[0], splice.offset) && parseNumber(values[1], splice.length);
    }

    bool m_isFirstFormat;
    UndoRecord m_record;
    FileUndo* m_file = nullptr; ///< The file that indented lines belong to.
};

} // namespace

std::uint32_t digestFile(std::string_view text) { return std::uint32_t(xxh64(text)); }

std::string formatRecordHash(std::uint32_t hash)
{
    std::array<char, 8> digits{};
    return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), hash, 16).ptr};
}

std::string formatUndoRecord(const UndoRecord& record)
{
    std::string out =
        std::string(recordHeader) + "# `halab pair --undo` reads this file. Commit it, and do not edit it.\n";
    for (const RecordedPatch& patch : record) {
        out += "patch\n";
        if (!patch.deployment.empty())
            out += "deployment " + escapePath(patch.deployment) + "\n";
        if (!patch.machines.empty())
            out += "machines " + joined(patch.machines, " ") + "\n";
        if (!patch.kinds.empty())
            out += "servers " + joined(patch.kinds, " ", exports::programName) + "\n";
        if (!patch.errors.empty())
            out += "errors " + joined(patch.errors, " ") + "\n";
        for (const auto& [path, digest] : patch.addedFiles)
            out += "added " + escapePath(path) + " " + formatRecordHash(digest) + "\n";
        for (const auto& [path, file] : patch.changedFiles)
            out += formatFileUndo(path, file);
    }
    return out;
}

Result<UndoRecord> parseUndoRecord(const std::string& text, const std::string& file)
{
    const auto failAt = [&](std::size_t index, const std::string& message) {
        return std::unexpected(
            Error{.kind = ErrorKind::InvalidInput, .message = message, .file = file, .line = int(index) + 1});
    };
    if (!text.starts_with(recordHeader) && !text.starts_with(firstRecordHeader))
        return failAt(0, I18n::tr("This is not a record of format 1 or 2. Use the release of HA Lab that wrote it."));
    const auto lines = edit::splitLines(text);
    const std::string damaged = I18n::tr("The record is damaged or too long. Restore it from version control.");
    UndoRecordParser parser(text.starts_with(firstRecordHeader));
    for (std::size_t i = 1; i < lines.size(); ++i)
        if (i >= recordLinesMax || (!lines[i].empty() && !edit::isComment(lines[i]) && !parser.parseLine(lines[i])))
            return failAt(i, damaged);
    auto record = std::move(parser).record();
    if (record.empty())
        return failAt(0, damaged);
    return record;
}

} // namespace halab::pairing
