#include "pairing/undo/record.h"

#include "base/edit/annotated_line.h"
#include "base/hash.h"
#include "base/i18n.h"
#include "base/text.h"
#include "base/url.h"
#include "pairing/pair.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <span>
#include <utility>

namespace halab::pairing {

namespace {

constexpr std::string_view recordHeader = "halab-pair 1";
constexpr std::size_t recordedPatchesMax = 500, recordLinesMax = 500'000, stepMarksMax = 16;

/// In the order of the enumerators.
constexpr std::array<std::string_view, 7> undoActionNames{
    "enter", "drop", "prune", "default", "replace", "insert", "lost"};
constexpr std::array<std::string_view, 5> outlineKindNames{"document", "member", "item", "line", "word"};

constexpr std::array<std::pair<std::string_view, std::size_t UndoStep::*>, 7> stepNumbers{{{"index", &UndoStep::index},
    {"shared", &UndoStep::sharedMarks}, {"above", &UndoStep::blanksAbove}, {"below", &UndoStep::blanksBelow},
    {"head", &UndoStep::head}, {"tail", &UndoStep::tail}, {"quotes", &UndoStep::quotes}}};

std::string formatRecordHash(std::uint32_t hash)
{
    std::array<char, 8> digits{};
    return {digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), hash, 16).ptr};
}

std::string_view nameRecordedKind(deploy::ServerKind kind)
{
    return kind == deploy::ServerKind::Prometheus ? "prometheus" : "alertmanager";
}

void appendUndoSteps(const std::vector<UndoStep>& steps, std::size_t depth, std::string& out)
{
    for (const UndoStep& step : steps) {
        out.append(depth, ' ').append(undoActionNames.at(std::size_t(step.action)));
        out.append(" ").append(outlineKindNames.at(std::size_t(step.kind)));
        if (step.digest != 0)
            out += " digest=" + formatRecordHash(step.digest);
        if (!step.marks.empty())
            out += " marks=" + joined(step.marks, ",", formatRecordHash);
        for (const auto& [name, member] : stepNumbers)
            if (step.*member != 0)
                out += " " + std::string(name) + "=" + std::to_string(step.*member);
        out += step.text.empty() ? "\n" : " text=" + escapePath(step.text) + "\n";
        appendUndoSteps(step.children, depth + 1, out);
    }
}

/// Each function returns false for a line that is not valid.
class UndoRecordParser {
public:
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
        if (words.front() == "comments")
            return parseHashes(values.front(), m_file->comments);
        return parseStep(depth, words);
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

    static bool parseHashes(std::string_view text, std::vector<std::uint32_t>& out)
    {
        return std::ranges::all_of(
            splitAt(text, ','), [&](const std::string& hash) { return parseNumber(hash, out.emplace_back(), 16); });
    }

    static bool isInsideFolder(const std::string& path)
    {
        return path.find('\0') == std::string::npos && std::ranges::none_of(splitAt(path, '/'), [](const auto& part) {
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
                if (std::ranges::count(values, nameRecordedKind(kind)) > 0)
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

    bool parseSplice(Words values)
    {
        TextSplice& splice = m_file->splices.emplace_back();
        if (values.size() == 3)
            splice.text = percentDecode(values.back());
        return values.size() >= 2 && parseNumber(values[0], splice.offset) && parseNumber(values[1], splice.length);
    }

    static bool parseStepField(std::string_view field, UndoStep& step)
    {
        const std::string_view name = field.substr(0, field.find('='));
        const std::string_view value = field.substr(std::min(field.size(), name.size() + 1));
        for (const auto& number : stepNumbers)
            if (name == number.first)
                return parseNumber(value, step.*number.second);
        if (name == "marks")
            return parseHashes(value, step.marks) && step.marks.size() <= stepMarksMax;
        if (name == "digest")
            return parseNumber(value, step.digest, 16);
        step.text = percentDecode(value);
        return name == "text";
    }

    bool parseStep(std::size_t depth, Words words)
    {
        std::vector<UndoStep>* siblings = &m_file->steps;
        for (std::size_t level = 1; level < depth; ++level) {
            if (siblings->empty() || level > outlineDepthMax)
                return false;
            siblings = &siblings->back().children;
        }
        const auto action = std::size_t(std::ranges::find(undoActionNames, words[0]) - undoActionNames.begin());
        const auto kind = std::size_t(std::ranges::find(outlineKindNames, words[1]) - outlineKindNames.begin());
        if (action == undoActionNames.size() || kind == outlineKindNames.size())
            return false;
        siblings->push_back({.action = UndoStep::Action(action), .kind = OutlineNode::Kind(kind)});
        return std::ranges::all_of(
            words.subspan(2), [&](const std::string& field) { return parseStepField(field, siblings->back()); });
    }

    UndoRecord m_record;
    FileUndo* m_file = nullptr; ///< The file that indented lines belong to.
};

} // namespace

std::uint32_t digestFile(std::string_view text) { return std::uint32_t(xxh64(text)); }

std::string formatUndoRecord(const UndoRecord& record)
{
    std::string out =
        std::string(recordHeader) + "\n# `halab pair --undo` reads this file. Commit it, and do not edit it.\n";
    for (const RecordedPatch& patch : record) {
        out += "patch\n";
        if (!patch.deployment.empty())
            out += "deployment " + escapePath(patch.deployment) + "\n";
        if (!patch.machines.empty())
            out += "machines " + joined(patch.machines, " ") + "\n";
        if (!patch.kinds.empty())
            out += "servers " + joined(patch.kinds, " ", nameRecordedKind) + "\n";
        if (!patch.errors.empty())
            out += "errors " + joined(patch.errors, " ") + "\n";
        for (const auto& [path, digest] : patch.addedFiles)
            out += "added " + escapePath(path) + " " + formatRecordHash(digest) + "\n";
        for (const auto& [path, file] : patch.changedFiles) {
            out += "changed " + escapePath(path) + (file.digest ? " " + formatRecordHash(*file.digest) : "") + "\n";
            for (const TextSplice& splice : file.splices)
                out += " splice " + std::to_string(splice.offset) + " " + std::to_string(splice.length) +
                    (splice.text.empty() ? "" : " " + escapePath(splice.text)) + "\n";
            if (!file.comments.empty())
                out += " comments " + joined(file.comments, ",", formatRecordHash) + "\n";
            appendUndoSteps(file.steps, 1, out);
        }
    }
    return out;
}

Result<UndoRecord> parseUndoRecord(const std::string& text, const std::string& file)
{
    const auto failAt = [&](std::size_t index, const std::string& message) {
        return tl::unexpected(
            Error{.kind = ErrorKind::InvalidInput, .message = message, .file = file, .line = int(index) + 1});
    };
    if (!text.starts_with(std::string(recordHeader) + "\n"))
        return failAt(0, I18n::tr("This is not a record of format 1. Use the release of HA Lab that wrote it."));
    const auto lines = edit::splitLines(text);
    const std::string damaged = I18n::tr("The record is damaged or too long. Restore it from version control.");
    UndoRecordParser parser;
    for (std::size_t i = 1; i < lines.size(); ++i)
        if (i >= recordLinesMax || (!lines[i].empty() && !edit::isComment(lines[i]) && !parser.parseLine(lines[i])))
            return failAt(i, damaged);
    auto record = std::move(parser).record();
    if (record.empty())
        return failAt(0, damaged);
    return record;
}

} // namespace halab::pairing
