// Compares a file before and after a patch, as bytes and as outlines.

#include "base/edit/annotated_line.h"
#include "base/edit/line_diff.h"
#include "base/text.h"
#include "pairing/undo/file_undo.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <unordered_map>
#include <unordered_set>
#include <utility>

namespace halab::pairing {

namespace {

using TextPieces = std::vector<std::string_view>;

/// Returns the text that the pieces [from, to) of `text` cover.
std::string_view coverPieces(std::string_view text, const TextPieces& pieces, int from, int to)
{
    const auto offsetOf = [&](int index) {
        return index < int(pieces.size()) ? std::size_t(pieces[std::size_t(index)].data() - text.data()) : text.size();
    };
    return text.substr(offsetOf(from), offsetOf(to) - offsetOf(from));
}

/// Splits `text` into words, runs of spaces and single signs.
TextPieces splitIntoTokens(std::string_view text)
{
    constexpr std::string_view signs = " \t\n\"',[]{}=\\";
    TextPieces out;
    while (!text.empty()) {
        const std::size_t end = text.front() == ' ' ? text.find_first_not_of(' ') : text.find_first_of(signs);
        out.push_back(text.substr(0, std::max<std::size_t>(end, 1)));
        text.remove_prefix(out.back().size());
    }
    return out;
}

/// Returns the shortest single splice that turns `updated` into `old`.
TextSplice makeShortestSplice(std::string_view old, std::string_view updated)
{
    const auto head = std::size_t(std::ranges::mismatch(old, updated).in1 - old.begin());
    old.remove_prefix(head);
    updated.remove_prefix(head);
    while (!old.empty() && !updated.empty() && old.back() == updated.back()) {
        old.remove_suffix(1);
        updated.remove_suffix(1);
    }
    return {head, updated.size(), std::string(old)};
}

/// Returns for each old child of a node the index of the new child that it has become, if any.
class ChildMatcher {
public:
    using Matches = std::vector<std::optional<std::size_t>>;

    static Matches match(const std::vector<OutlineNode>& old, const std::vector<OutlineNode>& updated)
    {
        Matches out(old.size());
        std::multimap<std::string_view, std::size_t> members;
        for (std::size_t i = 0; i < updated.size(); ++i)
            if (updated[i].kind == OutlineNode::Kind::Member)
                members.emplace(updated[i].label, i);
        if (!members.empty()) {
            for (std::size_t i = 0; i < old.size(); ++i)
                if (const auto found = members.lower_bound(old[i].label);
                    found != members.end() && found->first == old[i].label)
                    out[i] = members.extract(found).mapped();
            return out;
        }
        auto hunks = edit::findHunks(listDigests(updated), listDigests(old));
        hunks.push_back({int(updated.size()), int(updated.size()), int(old.size()), int(old.size())});
        std::size_t from = 0, to = 0;
        for (const edit::DiffHunk& hunk : hunks) {
            while (from < std::size_t(hunk.originalFrom))
                out[from++] = to++;
            const auto oldEnd = std::size_t(hunk.originalTo), end = std::size_t(hunk.to);
            for (; from < oldEnd && to < end; ++from) {
                constexpr std::size_t lookaheadMax = 16;
                const std::size_t spare = end - to - std::min(end - to, oldEnd - from);
                to = findMostSimilar(old[from], updated, to, to + std::min(spare, lookaheadMax));
                out[from] = to++;
            }
            from = oldEnd;
            to = end;
        }
        return out;
    }

private:
    static std::vector<std::string> listDigests(const std::vector<OutlineNode>& nodes)
    {
        std::vector<std::string> out;
        out.reserve(nodes.size());
        for (const OutlineNode& node : nodes)
            out.push_back(std::to_string(node.digest));
        return out;
    }

    static std::string_view firstWordOf(const OutlineNode& node)
    {
        return node.children.empty() ? node.label : firstWordOf(node.children.front());
    }

    static std::size_t findMostSimilar(
        const OutlineNode& node, const std::vector<OutlineNode>& candidates, std::size_t first, std::size_t last)
    {
        if (first == last)
            return first;
        std::unordered_set<std::uint32_t> marks;
        for (const OutlineMark& mark : listMarks(node))
            marks.insert(mark.hash);
        std::pair<std::ptrdiff_t, std::size_t> bestScore{0, 0};
        std::size_t best = first;
        for (std::size_t i = first; i <= last; ++i) {
            const std::pair score(std::ranges::count_if(listMarks(candidates[i]),
                                      [&](const OutlineMark& mark) { return marks.contains(mark.hash); }),
                makeShortestSplice(firstWordOf(node), firstWordOf(candidates[i])).offset);
            if (score > bestScore) {
                bestScore = score;
                best = i;
            }
        }
        return best;
    }
};

class FileRecorder {
public:
    FileRecorder(std::string_view before, std::string_view after, const redact::SecretSet& secrets)
        : m_before(before)
        , m_after(after)
        , m_secrets(secrets)
    {
    }

    FileUndo record(const std::string& file) &&
    {
        m_undo.digest = digestFile(m_after);
        const auto old = edit::splitKeepingBreaks(m_before), lines = edit::splitKeepingBreaks(m_after);
        std::unordered_set<std::string_view> comments;
        for (const std::string_view line : old)
            if (edit::isComment(line))
                comments.insert(trimmed(line, asciiSpace));
        for (const edit::DiffHunk& hunk : edit::findHunks(lines, old)) {
            addSplices(coverPieces(m_before, old, hunk.originalFrom, hunk.originalTo),
                coverPieces(m_after, lines, hunk.from, hunk.to));
            for (auto line = lines.begin() + hunk.from; line != lines.begin() + hunk.to; ++line) {
                m_addedLines.insert(line->data());
                if (edit::isComment(*line) && comments.insert(trimmed(*line, asciiSpace)).second)
                    m_undo.comments.push_back(hashShortly(trimmed(*line, asciiSpace)));
            }
        }
        if (!m_undo.digest)
            m_undo.splices.clear();
        const OutlineNode oldRoot = parseOutline(file, m_before);
        if (m_before.find("<<") != std::string_view::npos)
            collectOldEntries(oldRoot);
        m_undo.steps = compareChildren(oldRoot, parseOutline(file, m_after));
        return std::move(m_undo);
    }

private:
    using Action = UndoStep::Action;
    using Kind = OutlineNode::Kind;
    /// The indices of the siblings that have each mark.
    using MarkOwners = std::unordered_map<std::uint32_t, std::vector<std::size_t>>;

    /// Returns true if `part` of the old text `whole` overlaps a secret.
    bool revealsSecret(std::string_view whole, std::string_view part) const
    {
        return !part.empty() && m_secrets.replaceIn(whole).find(part) == std::string::npos;
    }

    void addSplices(std::string_view old, std::string_view updated)
    {
        const auto oldTokens = splitIntoTokens(old), tokens = splitIntoTokens(updated);
        const bool hasSecret = revealsSecret(old, old);
        for (const edit::DiffHunk& hunk : edit::findHunks(tokens, oldTokens)) {
            const auto added = coverPieces(updated, tokens, hunk.from, hunk.to);
            auto splice = makeShortestSplice(coverPieces(old, oldTokens, hunk.originalFrom, hunk.originalTo), added);
            splice.offset += std::size_t(added.data() - m_after.data());
            if (hasSecret && revealsSecret(old, splice.text))
                m_undo.digest.reset();
            m_undo.splices.push_back(std::move(splice));
        }
    }

    /// Gives `step` the `text` that stands in `old`, unless it is secret.
    void setOldText(const OutlineNode& old, std::string text, UndoStep& step) const
    {
        const std::size_t begin = old.begin - columnAt(m_before, old.begin);
        if (revealsSecret(m_before.substr(begin, m_before.find('\n', old.end) - begin), text))
            step.action = Action::Lost;
        else
            step.text = std::move(text);
    }

    /// Returns a step that finds the child `index` of `parent`. `owners` is filled when it is first needed.
    UndoStep identify(const OutlineNode& parent, std::size_t index, MarkOwners& owners) const
    {
        constexpr std::size_t marksMax = 8, ownersMax = 32;
        const OutlineNode& node = parent.children[index];
        UndoStep step{.kind = node.kind, .digest = shortenHash(node.digest)};
        if (node.kind == Kind::Member) {
            step.marks = {hashShortly(node.label)};
            return step;
        }
        step.index = index;
        auto marks = listMarks(node);
        if (marks.size() < 2)
            return step;
        if (owners.empty())
            for (std::size_t i = 0; i < parent.children.size(); ++i)
                for (const OutlineMark& mark : listMarks(parent.children[i]))
                    owners[mark.hash].push_back(i);
        std::ranges::stable_sort(marks, {}, [&](const OutlineMark& mark) { return owners[mark.hash].size(); });
        std::map<std::size_t, std::size_t> shared;
        for (const OutlineMark& mark : marks) {
            if (step.marks.size() == marksMax || owners[mark.hash].size() > ownersMax)
                break;
            if (const auto line = lineAround(m_after, mark.offset); !m_secrets.empty() && revealsSecret(line, line))
                continue;
            step.marks.push_back(mark.hash);
            for (const std::size_t owner : owners[mark.hash])
                if (owner != index)
                    step.sharedMarks = std::max(step.sharedMarks, ++shared[owner]);
        }
        return step;
    }

    std::size_t countAddedBlank(std::string_view line) const
    {
        return m_addedLines.contains(line.data()) && trimmed(line, asciiSpace).empty() ? 1 : 0;
    }

    void findAddedBlanks(const OutlineNode& node, UndoStep& step) const
    {
        if (node.isInFlow || node.kind == Kind::Word)
            return;
        for (std::size_t at = node.begin - columnAt(m_after, node.begin); at > 0;) {
            const auto line = lineAround(m_after, at - 1);
            step.blanksAbove = countAddedBlank(line);
            at = edit::isComment(line) && m_addedLines.contains(line.data()) ? at - line.size() : 0;
        }
        if (const auto end = m_after.find('\n', node.end); end != std::string_view::npos)
            step.blanksBelow = countAddedBlank(lineAround(m_after, end + 1));
    }

    void collectOldEntries(const OutlineNode& node)
    {
        for (const OutlineNode& child : node.children) {
            if (node.kind == Kind::Member && child.kind != Kind::Word)
                m_oldEntries.emplace(node.label, child.digest);
            collectOldEntries(child);
        }
    }

    /// Returns true if `child` of the new member `node` was in effect before: as the image's command, or by a merge.
    bool spellsOutDefault(const OutlineNode& parent, const OutlineNode& node, const OutlineNode& child) const
    {
        if (node.label == "command" || node.label == "args")
            return !child.children.empty() && !child.children.front().label.starts_with("--cluster.");
        return std::ranges::count(parent.children, "<<", &OutlineNode::label) > 0 &&
            m_oldEntries.contains({node.label, child.digest});
    }

    UndoStep describeAdded(const OutlineNode& parent, std::size_t index, MarkOwners& owners) const
    {
        const OutlineNode& node = parent.children[index];
        UndoStep step = identify(parent, index, owners);
        findAddedBlanks(node, step);
        step.action = Action::Drop;
        const bool isService = parent.label == "services";
        if (node.kind != Kind::Member || isService || node.children.empty() || node.children.front().kind == Kind::Word)
            return step;
        step.action = Action::Prune;
        step.digest = 0;
        MarkOwners childOwners;
        for (std::size_t i = 0; i < node.children.size(); ++i) {
            step.children.push_back(describeAdded(node, i, childOwners));
            if (spellsOutDefault(parent, node, node.children[i])) {
                step.children.back().action = Action::Default;
                step.children.back().children.clear();
            }
        }
        return step;
    }

    UndoStep describeRemoved(const OutlineNode& node, std::size_t index) const
    {
        UndoStep step{.action = Action::Insert, .kind = node.kind, .index = index};
        const std::size_t begin = node.kind == Kind::Item ? node.valueBegin : node.begin;
        setOldText(node, trimSpace(m_before.substr(begin, node.end - begin)), step);
        replaceAll(step.text, "\n" + std::string(columnAt(m_before, node.begin), ' '), "\n");
        return step;
    }

    void describeChanged(const OutlineNode& old, const OutlineNode& node, UndoStep& step) const
    {
        const bool keepsShape =
            old.children.empty() || (!node.children.empty() && old.children.front().kind == node.children.front().kind);
        if (keepsShape && node.kind != Kind::Word) {
            step.children = compareChildren(old, node);
            if (node.kind == Kind::Member)
                step.digest = 0;
            return;
        }
        step.action = Action::Replace;
        if (node.kind != Kind::Word)
            return setOldText(old, std::string(m_before.substr(old.valueBegin, old.end - old.valueBegin)), step);
        TextSplice splice = makeShortestSplice(old.label, node.label);
        const bool isPlain =
            !isInQuotes(m_before, old.begin, old.end) && old.label.find_first_of(",[]{}") == std::string_view::npos;
        step.quotes = isPlain && isInQuotes(m_after, node.begin, node.end) ? 1 : 0;
        step.head = splice.offset;
        step.tail = node.label.size() - splice.offset - splice.length;
        setOldText(old, std::move(splice.text), step);
    }

    std::vector<UndoStep> compareChildren(const OutlineNode& old, const OutlineNode& node) const
    {
        std::vector<UndoStep> out;
        MarkOwners owners;
        std::vector<bool> isOld(node.children.size());
        const auto matches = ChildMatcher::match(old.children, node.children);
        for (std::size_t i = 0; i < matches.size(); ++i) {
            if (!matches[i]) {
                out.push_back(describeRemoved(old.children[i], i));
                continue;
            }
            const std::size_t index = *matches[i];
            isOld[index] = true;
            if (old.children[i].digest != node.children[index].digest)
                describeChanged(old.children[i], node.children[index], out.emplace_back(identify(node, index, owners)));
        }
        for (std::size_t i = 0; i < isOld.size(); ++i)
            if (!isOld[i])
                out.push_back(describeAdded(node, i, owners));
        return out;
    }

    std::string_view m_before, m_after;
    const redact::SecretSet& m_secrets;
    /// The children of all old members, as keys and digests. A merge key may have brought them.
    std::set<std::pair<std::string_view, std::uint64_t>> m_oldEntries;
    std::unordered_set<const char*> m_addedLines; ///< Their first bytes in `m_after`.
    FileUndo m_undo;
};

} // namespace

FileUndo recordFileUndo(
    const std::string& file, const std::string& before, const std::string& after, const redact::SecretSet& secrets)
{
    return FileRecorder(before, after, secrets).record(file);
}

} // namespace halab::pairing
