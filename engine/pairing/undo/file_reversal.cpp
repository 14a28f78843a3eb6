// Takes the change of a file back. If the file has been edited since, its outline shows where the change is now.

#include "base/edit/annotated_line.h"
#include "base/edit/line_diff.h"
#include "base/i18n.h"
#include "base/text.h"
#include "pairing/undo/file_undo.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <unordered_map>
#include <utility>

namespace halab::pairing {

namespace {

/// Splices may overlap, and may reach beyond the text.
std::string applySplices(std::string_view text, std::vector<TextSplice> splices)
{
    std::ranges::stable_sort(splices, {}, &TextSplice::offset);
    std::string out;
    std::size_t next = 0;
    for (const TextSplice& splice : splices) {
        out.append(text.substr(next, std::max(next, splice.offset) - next)).append(splice.text);
        next = std::clamp(splice.offset + splice.length, next, text.size());
    }
    return out.append(text.substr(next));
}

/// Finds the nodes that steps were recorded for, among the children of one node. It returns no child twice.
class SiblingFinder {
public:
    explicit SiblingFinder(const std::vector<OutlineNode>& nodes)
        : m_nodes(nodes)
    {
        for (std::size_t i = 0; i < nodes.size(); ++i)
            m_byIdentity[nodes[i].kind == Kind::Member ? hashShortly(nodes[i].label) : shortenHash(nodes[i].digest)]
                .insert(i);
    }

    /// Finds a member by its key, or another node that has not been edited.
    std::optional<std::size_t> takeExact(const UndoStep& step)
    {
        auto& equal = m_byIdentity[step.kind == Kind::Member && !step.marks.empty() ? step.marks.front() : step.digest];
        if (equal.empty())
            return std::nullopt;
        const auto next = equal.lower_bound(step.index);
        const std::size_t index = equal.extract(next == equal.end() ? std::prev(next) : next).value();
        m_taken.insert(index);
        return index;
    }

    /// Returns the nodes that are most like that of `step`, and more so than any of its siblings was. Takes the first.
    std::vector<std::size_t> takeSimilar(const UndoStep& step)
    {
        constexpr std::size_t ownersMax = 64;
        if (step.kind == Kind::Member)
            return {};
        const bool onlyEnters = step.action == UndoStep::Action::Enter;
        if (onlyEnters && m_nodes.size() == 1 && m_taken.insert(0).second)
            return {0};
        if (m_byMark.empty())
            for (std::size_t i = 0; i < m_nodes.size(); ++i)
                for (const OutlineMark& mark : listMarks(m_nodes[i]))
                    m_byMark[mark.hash].push_back(i);
        std::map<std::size_t, std::size_t> scores;
        std::size_t best = std::max(step.sharedMarks + 1, onlyEnters ? 0 : (step.marks.size() + 1) / 2);
        for (const std::uint32_t mark : step.marks)
            if (const auto& owners = m_byMark[mark]; owners.size() <= ownersMax)
                for (const std::size_t owner : owners)
                    if (!m_taken.contains(owner))
                        best = std::max(best, ++scores[owner]);
        std::vector<std::size_t> out;
        for (const auto& [index, score] : scores)
            if (score == best)
                out.push_back(index);
        if (!out.empty())
            m_taken.insert(out.front());
        return out;
    }

private:
    using Kind = OutlineNode::Kind;

    const std::vector<OutlineNode>& m_nodes;
    std::unordered_map<std::uint32_t, std::set<std::size_t>> m_byIdentity;
    std::unordered_map<std::uint32_t, std::vector<std::size_t>> m_byMark;
    std::set<std::size_t> m_taken;
};

class FileReverter {
public:
    FileReverter(const std::string& file, std::string_view text, const FileUndo& undo)
        : m_file(file)
        , m_text(text)
        , m_lines(edit::splitKeepingBreaks(text))
        , m_undo(undo)
        , m_comments(undo.comments.begin(), undo.comments.end())
    {
    }

    Result<RevertedFile> revert() &&
    {
        HALAB_TRY(revertChildren(parseOutline(m_file, m_text), m_undo.steps, false));
        for (std::size_t i = 0; i < m_lines.size(); ++i)
            if (isAddedComment(i))
                cutLines(i, i);
        m_result.text = applySplices(m_text, std::move(m_splices));
        return std::move(m_result);
    }

private:
    using Action = UndoStep::Action;
    using Kind = OutlineNode::Kind;
    using Nodes = std::span<const OutlineNode>;

    std::size_t lineIndexAt(std::size_t offset) const
    {
        const auto next = std::ranges::upper_bound(
            m_lines, m_text.data() + offset, {}, [](std::string_view line) { return line.data(); });
        return std::size_t(std::max<std::ptrdiff_t>(next - m_lines.begin(), 1) - 1);
    }
    int lineOf(const OutlineNode& node) const { return int(lineIndexAt(node.begin)) + 1; }
    std::size_t offsetOfLine(std::size_t index) const { return std::size_t(m_lines[index].data() - m_text.data()); }
    std::size_t columnOf(const OutlineNode& node) const { return node.begin - offsetOfLine(lineIndexAt(node.begin)); }
    bool isBlank(std::size_t index) const
    {
        return index < m_lines.size() && trimmed(m_lines[index], asciiSpace).empty();
    }
    bool isAddedComment(std::size_t index) const
    {
        return edit::isComment(m_lines[index]) && m_comments.contains(hashShortly(trimmed(m_lines[index], asciiSpace)));
    }

    tl::unexpected<Error> failAt(const OutlineNode& node, const std::string& message) const
    {
        return tl::unexpected(
            Error{.kind = ErrorKind::Unsupported, .message = message, .file = m_file, .line = lineOf(node)});
    }

    void cut(std::size_t begin, std::size_t end) { m_splices.push_back({begin, end - begin}); }
    void cutLines(std::size_t first, std::size_t last)
    {
        cut(offsetOfLine(first), offsetOfLine(last) + m_lines[last].size());
    }

    void cutAddedBlanks(const OutlineNode& node, const UndoStep& step)
    {
        std::size_t first = lineIndexAt(node.begin);
        while (first > 0 && isAddedComment(first - 1))
            --first;
        if (step.blanksAbove > 0 && first > 0 && isBlank(first - 1))
            cutLines(first - 1, first - 1);
        if (const std::size_t below = lineIndexAt(node.end) + 1; step.blanksBelow > 0 && isBlank(below))
            cutLines(below, below);
    }

    /// Cuts a run of words with the space after it, or else with the space before it. Quotes around only them go, too.
    void cutWords(Nodes words, std::size_t first, std::size_t last)
    {
        constexpr std::string_view space = " \t\n\\";
        std::size_t begin = words[first].begin, end = words[last].end;
        const auto gapBefore = [&](std::size_t at) { return m_text.substr(0, at).find_last_not_of(space) + 1; };
        const bool isQuoted = isInQuotes(m_text, begin, end) && gapBefore(begin - 1) < begin - 1;
        if (isQuoted && last - first + 1 < words.size()) {
            --begin;
            ++end;
        }
        if (last + 1 < words.size() && m_text.find_first_not_of(space, end) == words[last + 1].begin)
            cut(begin, words[last + 1].begin);
        else
            cut(gapBefore(begin), end);
    }

    /// Cuts the siblings from `first` to `last`, with what separates them from those that stay.
    void cutRun(Nodes nodes, std::size_t first, std::size_t last)
    {
        const OutlineNode& node = nodes[first];
        const bool hasNext = last + 1 < nodes.size();
        if (node.kind == Kind::Word) {
            for (std::size_t i = first; i <= last; ++i) { // a quote between two words ends a run
                const auto gap = i == last ? "'" : m_text.substr(nodes[i].end, nodes[i + 1].begin - nodes[i].end);
                if (gap.find_first_of("\"'") != std::string_view::npos)
                    cutWords(nodes, std::exchange(first, i + 1), i);
            }
        } else if (!node.isInFlow && edit::indentOf(m_lines[lineIndexAt(node.begin)]) == columnOf(node)) {
            for (std::size_t i = first; i <= last; ++i)
                cutLines(lineIndexAt(nodes[i].begin), lineIndexAt(nodes[i].end));
        } else if (hasNext) {
            cut(node.begin, nodes[last + 1].begin);
        } else {
            const bool hasComma = first == 0 && m_text.substr(nodes[last].end).starts_with(',');
            cut(first > 0 ? nodes[first - 1].end : node.begin, nodes[last].end + (hasComma ? 1 : 0));
        }
    }

    /// Puts a removed node back, as the child `position` of those that have stayed.
    Status insertAmong(const OutlineNode& parent, const std::vector<const OutlineNode*>& kept, std::size_t position,
        const UndoStep& step)
    {
        const OutlineNode* sibling = kept.empty() ? nullptr : kept[std::min(position, kept.size() - 1)];
        constexpr std::size_t indentMax = 256;
        if (sibling == nullptr || sibling->kind != step.kind ||
            (!sibling->isInFlow && step.kind != Kind::Word && columnOf(*sibling) > indentMax) ||
            (sibling->isInFlow && step.text.find('\n') != std::string::npos))
            return failAt(parent,
                formatText(I18n::tr("The patch removed “%1” here, and HA Lab cannot put it back. Give this entry the "
                                    "form that the patch left, and try again."),
                    {step.text}));
        std::string text = step.text, separator = sibling->isInFlow ? ", " : " ";
        if (!sibling->isInFlow && step.kind != Kind::Word) {
            separator = "\n" + std::string(columnOf(*sibling), ' ');
            replaceAll(text, "\n", separator);
            text.insert(0, step.kind == Kind::Item ? "- " : "");
        }
        m_splices.push_back(position < kept.size() ? TextSplice{sibling->begin, 0, text + separator}
                                                   : TextSplice{sibling->end, 0, separator + text});
        return {};
    }

    /// Returns the step for each child of `parent`, or nullptr.
    Result<std::vector<const UndoStep*>> assignSteps(const OutlineNode& parent, const std::vector<UndoStep>& steps)
    {
        std::vector<const UndoStep*> out(parent.children.size()), edited;
        SiblingFinder finder(parent.children);
        for (const UndoStep& step : steps) {
            if (step.action == Action::Lost)
                return failAt(parent,
                    I18n::tr("The patch replaced a secret here, and the record has no copy of it. Take this file from "
                             "your backup, remove its lines from the record, and try again."));
            if (step.action == Action::Insert)
                continue;
            if (const auto index = finder.takeExact(step))
                out[*index] = &step;
            else
                edited.push_back(&step);
        }
        for (const UndoStep* step : edited) {
            const auto similar = finder.takeSimilar(*step);
            if (similar.size() > 1)
                return failAt(parent.children[similar.back()],
                    formatText(I18n::tr("HA Lab cannot tell whether the patch changed this entry or that in line %1. "
                                        "Remove one of them for now, and try again."),
                        {std::to_string(lineOf(parent.children[similar.front()]))}));
            if (!similar.empty())
                out[similar.front()] = step;
            else if (step->action != Action::Default)
                m_result.missedLines.push_back(lineOf(parent));
        }
        return out;
    }

    /// Returns true if `node` must go.
    Result<bool> revertNode(const OutlineNode& node, const UndoStep& step)
    {
        if (step.action == Action::Enter || step.action == Action::Prune)
            return revertChildren(node, step.children, step.action == Action::Prune);
        if (step.action != Action::Default && shortenHash(node.digest) != step.digest)
            m_result.droppedLines.push_back(lineOf(node));
        if (const std::size_t size = node.end - node.valueBegin;
            step.action == Action::Replace && step.head + step.tail <= size)
            m_splices.push_back({node.valueBegin + step.head, size - step.head - step.tail, step.text});
        if (step.quotes > 0 && isInQuotes(m_text, node.begin, node.end)) {
            cut(node.begin - 1, node.begin);
            cut(node.end, node.end + 1);
        }
        return step.action == Action::Drop;
    }

    /// Returns true if the patch added `parent`, and nothing of the user's is in it. The caller then cuts it out.
    Result<bool> revertChildren(const OutlineNode& parent, const std::vector<UndoStep>& steps, bool isAdded)
    {
        const auto assigned = assignSteps(parent, steps);
        HALAB_TRY(assigned);
        const auto& nodes = parent.children;
        std::vector<bool> goes(nodes.size());
        std::vector<const OutlineNode*> kept;
        bool hasOwnContent = false;
        for (std::size_t i = 0; i < nodes.size(); ++i) {
            const UndoStep* step = (*assigned)[i];
            const auto mustGo = step == nullptr ? Result<bool>(false) : revertNode(nodes[i], *step);
            HALAB_TRY(mustGo);
            goes[i] = *mustGo;
            if (*mustGo) {
                cutAddedBlanks(nodes[i], *step);
            } else {
                kept.push_back(&nodes[i]);
                hasOwnContent = hasOwnContent || step == nullptr || step->action != Action::Default;
            }
        }
        if (isAdded && !hasOwnContent)
            return true;
        std::size_t inserted = 0;
        for (const UndoStep& step : steps)
            if (step.action == Action::Insert)
                HALAB_TRY(insertAmong(parent, kept, step.index - std::min(step.index, inserted++), step));
        for (std::size_t first = 0, end = 0; first < nodes.size(); first = end + 1) {
            end = first;
            while (end < nodes.size() && goes[end])
                ++end;
            if (end > first)
                cutRun(nodes, first, end - 1);
        }
        return false;
    }

    const std::string& m_file;
    std::string_view m_text;
    std::vector<std::string_view> m_lines;
    const FileUndo& m_undo;
    std::set<std::uint32_t> m_comments;
    std::vector<TextSplice> m_splices;
    RevertedFile m_result;
};

} // namespace

Result<RevertedFile> revertFile(const std::string& file, const std::string& text, const FileUndo& undo)
{
    if (undo.digest == digestFile(text))
        return RevertedFile{applySplices(text, undo.splices)};
    return FileReverter(file, text, undo).revert();
}

} // namespace halab::pairing
