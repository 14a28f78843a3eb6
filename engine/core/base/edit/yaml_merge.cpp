#include "base/edit/yaml_merge.h"

#include "base/edit/yaml_editor.h"
#include "base/edit/yaml_stream.h"
#include "base/yaml_writer.h"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>
#include <span>
#include <utility>

namespace halab::edit {

namespace {

using EntryList = std::vector<const YamlEntry*>;
using EntryPairs = std::map<const YamlEntry*, const YamlEntry*>;

/// What two versions of one entry have in common.
enum class Likeness { Everything, Name, Value };

EntryList listParts(const YamlEntry* entry)
{
    EntryList out;
    for (const YamlEntry& part : entry != nullptr ? std::span(entry->parts) : std::span<const YamlEntry>())
        out.push_back(&part);
    return out;
}

/// Moves the entries of `from` and `to` that are alike into `pairs`. Entries that are equally alike pair up in order.
void extractPairs(EntryList& from, EntryList& to, Likeness likeness, EntryPairs& pairs)
{
    const auto keyOf = [likeness](const YamlEntry* entry) {
        return std::pair(
            likeness == Likeness::Value ? 0 : entry->name, likeness == Likeness::Name ? 0 : entry->checksum);
    };
    std::map<std::pair<std::uint64_t, std::uint64_t>, EntryList> candidates;
    for (const YamlEntry* entry : std::views::reverse(to))
        candidates[keyOf(entry)].push_back(entry);
    std::set<const YamlEntry*> paired;
    for (const YamlEntry* entry : from)
        if (EntryList& alike = candidates[keyOf(entry)]; !alike.empty()) {
            paired.insert(pairs[entry] = alike.back());
            alike.pop_back();
        }
    std::erase_if(from, [&](const YamlEntry* entry) { return pairs.contains(entry); });
    std::erase_if(to, [&](const YamlEntry* entry) { return paired.contains(entry); });
}

/// Returns what each part of `base` has become in `version`, and sets `added` to the other parts of `version`.
EntryPairs traceParts(const YamlEntry* base, const YamlEntry& version, EntryList& added)
{
    EntryList remaining = listParts(base);
    added = listParts(&version);
    EntryPairs out;
    extractPairs(remaining, added, Likeness::Everything, out);
    extractPairs(remaining, added, Likeness::Name, out);
    if (version.value->kind == yaml::Node::Kind::Sequence) // The item was renamed.
        extractPairs(remaining, added, Likeness::Value, out);
    return out;
}

/// The versions of one entry. Each is nullptr if that version does not have the entry.
struct EntryVersions {
    const YamlEntry *base = nullptr, *ours = nullptr, *theirs = nullptr;
};

/// Returns the versions of each part of an entry that both sides have. Those that the base has come first, in its
/// order.
std::vector<EntryVersions> matchParts(const EntryVersions& entry)
{
    EntryList ourAdded, theirAdded;
    EntryPairs ours = traceParts(entry.base, *entry.ours, ourAdded);
    EntryPairs theirs = traceParts(entry.base, *entry.theirs, theirAdded);
    std::vector<EntryVersions> out;
    for (const YamlEntry* part : listParts(entry.base))
        out.push_back({.base = part, .ours = ours[part], .theirs = theirs[part]});
    EntryPairs addedByBoth;
    extractPairs(ourAdded, theirAdded, Likeness::Everything, addedByBoth);
    for (const YamlEntry* part : ourAdded)
        if (part->name == 0)
            addedByBoth[part] = nullptr;
    std::erase_if(ourAdded, [](const YamlEntry* part) { return part->name == 0; });
    extractPairs(ourAdded, theirAdded, Likeness::Name, addedByBoth);
    for (const auto& [our, their] : addedByBoth)
        out.push_back({.ours = our, .theirs = their});
    for (const YamlEntry* part : ourAdded)
        out.push_back({.ours = part});
    for (const YamlEntry* part : theirAdded)
        out.push_back({.theirs = part});
    return out;
}

bool isSameEntry(const YamlEntry* a, const YamlEntry* b)
{
    return a == nullptr || b == nullptr ? a == b : a->name == b->name && a->checksum == b->checksum;
}

bool areCollectionsOfOneKind(const YamlEntry* a, const YamlEntry* b)
{
    return a != nullptr && b != nullptr && a->value->kind == b->value->kind &&
        (a->value->kind == yaml::Node::Kind::Map || a->value->kind == yaml::Node::Kind::Sequence);
}

YamlElement elementOf(const YamlEntry* entry)
{
    return entry != nullptr ? YamlElement{.key = entry->key, .value = entry->value} : YamlElement();
}

std::string formatEntry(const YamlEntry* entry)
{
    if (entry == nullptr)
        return {};
    return entry->value->kind == yaml::Node::Kind::Scalar ? entry->value->scalar : yaml::formatYaml(*entry->value);
}

/// A part of a merged map or list.
struct MergedPart {
    EntryVersions versions;
    YamlRevision revision;
};

/// Returns `kept` with each of `added` before the part that follows it in their version. It thus comes after the parts
/// that we have added at that place, so our routes keep their alerts.
std::vector<YamlRevision> insertAddedParts(std::vector<MergedPart> kept, std::vector<MergedPart> added)
{
    std::set<const YamlEntry*> successors;
    for (const MergedPart& part : kept)
        successors.insert(part.versions.theirs);
    std::ranges::sort(added, {}, [](const MergedPart& part) { return part.versions.theirs; });
    std::map<const YamlEntry*, std::vector<YamlRevision>> addedBefore; // nullptr stands for the end
    for (MergedPart& part : added) {
        const auto next = successors.upper_bound(part.versions.theirs);
        addedBefore[next != successors.end() ? *next : nullptr].push_back(std::move(part.revision));
    }
    std::vector<YamlRevision> out;
    for (MergedPart& part : kept) {
        if (part.versions.theirs != nullptr)
            out.append_range(addedBefore[part.versions.theirs]);
        out.push_back(std::move(part.revision));
    }
    out.append_range(addedBefore[nullptr]);
    return out;
}

class EntryMerger {
public:
    explicit EntryMerger(MergeSide winner)
        : m_winner(winner)
    {
    }

    /// Returns std::nullopt if the result does not have the entry. `parentLine` locates one that we have deleted.
    std::optional<YamlRevision> merge(const EntryVersions& entry, int parentLine)
    {
        const auto& [base, ours, theirs] = entry;
        if (isSameEntry(theirs, base) || isSameEntry(theirs, ours))
            return keepOurs(entry);
        if (isSameEntry(ours, base))
            return takeTheirs(entry);
        const bool wasEmpty = base == nullptr || base->checksum == 0;
        if (areCollectionsOfOneKind(ours, theirs) && (wasEmpty ? ours->isContainer : !base->parts.empty()))
            return mergeParts(entry);
        return addConflict(entry, parentLine) == MergeSide::Ours ? keepOurs(entry) : takeTheirs(entry);
    }

    std::vector<MergeConflict> takeConflicts() { return std::move(m_conflicts); }

private:
    static int lineOf(const YamlEntry& entry) { return (entry.key != nullptr ? entry.key : entry.value)->line; }

    /// Returns the side that wins.
    MergeSide addConflict(const EntryVersions& entry, int parentLine)
    {
        m_conflicts.push_back({.line = entry.ours != nullptr ? lineOf(*entry.ours) : parentLine,
            .title = titleOf(entry.ours != nullptr ? *entry.ours : *entry.theirs),
            .ours = formatEntry(entry.ours),
            .theirs = formatEntry(entry.theirs)});
        return m_winner;
    }

    static std::optional<YamlRevision> keepOurs(const EntryVersions& entry)
    {
        return entry.ours != nullptr ? std::optional(YamlRevision{.own = elementOf(entry.ours)}) : std::nullopt;
    }

    /// Changes only the values that differ, so that our comments inside the entry stay.
    std::optional<YamlRevision> takeTheirs(const EntryVersions& entry)
    {
        if (entry.theirs == nullptr)
            return std::nullopt;
        if (areCollectionsOfOneKind(entry.ours, entry.theirs))
            return mergeParts({.base = entry.ours, .ours = entry.ours, .theirs = entry.theirs});
        return YamlRevision{.own = elementOf(entry.ours), .donor = elementOf(entry.theirs)};
    }

    YamlRevision mergeParts(const EntryVersions& entry)
    {
        std::vector<MergedPart> kept, added;
        for (const EntryVersions& part : matchParts(entry))
            if (auto revision = merge(part, lineOf(*entry.ours)))
                (part.ours != nullptr ? kept : added).push_back({.versions = part, .revision = std::move(*revision)});
        std::ranges::sort(kept, {}, [](const MergedPart& part) { return part.versions.ours; });
        if (entry.ours->isOrdered || entry.theirs->isOrdered)
            mergeOrder(entry, kept);
        return {.own = elementOf(entry.ours),
            .donor = elementOf(entry.theirs),
            .isDivided = true,
            .parts = insertAddedParts(std::move(kept), std::move(added))};
    }

    /// Puts the parts that all versions have into their order, if they have changed it. `parts` is in our order.
    void mergeOrder(const EntryVersions& entry, std::vector<MergedPart>& parts)
    {
        const auto baseOf = [](const MergedPart& part) { return part.versions.base; };
        auto common = parts | std::views::filter([](const MergedPart& part) {
            return part.versions.base != nullptr && part.versions.theirs != nullptr;
        });
        std::vector<MergedPart> reordered(common.begin(), common.end());
        std::ranges::sort(reordered, {}, [](const MergedPart& part) { return part.versions.theirs; });
        if (std::ranges::is_sorted(reordered, {}, baseOf) || std::ranges::equal(reordered, common, {}, baseOf, baseOf))
            return;
        if (std::ranges::is_sorted(common, {}, baseOf) || addConflict(entry, 0) == MergeSide::Theirs)
            std::ranges::move(reordered, common.begin());
    }

    MergeSide m_winner;
    std::vector<MergeConflict> m_conflicts;
};

} // namespace

std::optional<YamlEntry> checksumYaml(const std::string& text, ChecksumDepth depth)
{
    const auto root = yaml::load(YamlStream(text).unfolded(), {}, yaml::Dialect::GoV2);
    return root ? std::optional(toChecksums(findYamlEntries(*root), depth)) : std::nullopt;
}

std::optional<YamlMerge> mergeYaml(
    const YamlEntry& base, const std::string& ours, const std::string& theirs, MergeSide winner)
{
    const YamlStream ourStream(ours), theirStream(theirs);
    auto editor = YamlEditor::openVerbatim(ourStream.unfolded(), {});
    const auto donor = YamlEditor::openVerbatim(theirStream.unfolded(), {});
    if (!editor || !donor)
        return std::nullopt;
    const YamlEntry ourRoot = findYamlEntries(editor->root()), theirRoot = findYamlEntries(donor->root());
    EntryMerger merger(winner);
    const auto revision = merger.merge({.base = &base, .ours = &ourRoot, .theirs = &theirRoot}, 0);
    if (!revision || !editor->revise(*revision, *donor))
        return std::nullopt;
    const std::string edited = textOf(editor->lines());
    YamlMerge out{.text = edited == ourStream.unfolded() ? ours : ourStream.fold(edited, theirStream),
        .conflicts = merger.takeConflicts()};
    for (MergeConflict& conflict : out.conflicts)
        conflict.line = std::max(ourStream.lineInFile(conflict.line), 1);
    std::ranges::stable_sort(out.conflicts, {}, &MergeConflict::line);
    return out;
}

} // namespace halab::edit
