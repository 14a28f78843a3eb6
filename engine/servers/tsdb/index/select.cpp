// From matchers to references.
//
// A matcher that refuses the empty text also needs the label to be there: the answer is cut down to what it accepts.
// One that accepts it is happy without the label: what has the label with a refused value is taken away.

#include "tsdb/index/index.h"
#include "tsdb/index/regex_shape.h"

#include <algorithm>

namespace halab::tsdb {

namespace {

using model::Matcher;

/// Looking at a series' own labels costs about as much as looking at so many values of a label.
constexpr std::size_t valuesPerCandidate = 2;

} // namespace

void Index::Lists::add(const PostingList& postings)
{
    if (postings.size() == 0)
        return;
    lists.push_back(postings.refs());
    total += postings.size();
}

/// One selection on its way.
class Index::Selecting {
public:
    explicit Selecting(const Index& index) : m_index(index) {}

    Refs run(const std::vector<Matcher>& matchers)
    {
        for (const auto& matcher : matchers)
            sort(matcher);
        // Cheapest first: lists that are there already, the shortest before the others …
        std::stable_sort(m_found.begin(), m_found.end(), [](const auto& a, const auto& b) { return a.total < b.total; });
        for (const auto& lists : m_found)
            require(lists);
        // … then what must be asked value by value, or series by series where few are left.
        for (const auto& asked : m_asked) {
            if (m_isNarrow && m_refs.empty())
                return {};
            if (m_isNarrow && asked.name != nullptr && m_refs.size() * valuesPerCandidate < asked.name->values.size())
                filter(*asked.matcher);
            else if (asked.isRequired)
                require(collect(asked, true));
            else
                exclude(collect(asked, false));
        }
        if (!m_isNarrow)
            takeAll();
        for (const auto& lists : m_refused)
            exclude(lists);
        return std::move(m_refs);
    }

private:
    struct Asked {
        const Matcher* matcher;
        const Name* name;
        bool isRequired;
    };

    void sort(const Matcher& matcher)
    {
        const auto* name = m_index.find(matcher.name());
        const bool isRequired = !matcher.matchesEmpty();
        if (name == nullptr) { // every series has "" there
            if (isRequired)
                m_found.emplace_back();
            return;
        }
        std::optional<std::vector<std::string>> literals;
        if (!matcher.isRegex())
            literals.emplace(1, matcher.value());
        else
            literals = literalValues(matcher.value());
        // Values that are listed and accepted, or listed and refused, are looked up.
        if (literals && matcher.isEqual() == isRequired) {
            Lists lists;
            for (const auto& literal : *literals)
                if (const auto* value = name->find(literal))
                    lists.add(value->postings);
            (isRequired ? m_found : m_refused).push_back(std::move(lists));
            return;
        }
        m_asked.push_back({&matcher, name, isRequired});
    }

    /// The lists of values that the matcher accepts (or refuses).
    static Lists collect(const Asked& asked, bool wanted)
    {
        Lists lists;
        const ShapedMatcher shaped(*asked.matcher);
        for (const auto& value : asked.name->values)
            if (shaped.matches(value.text) == wanted)
                lists.add(value.postings);
        return lists;
    }

    void require(const Lists& lists)
    {
        if (m_isNarrow && m_refs.empty())
            return;
        Refs merged;
        RefSpan refs;
        if (lists.lists.size() == 1) {
            refs = lists.lists.front();
        } else {
            merged = disjointUnion(lists.lists);
            refs = merged;
        }
        if (m_isNarrow)
            m_refs = intersection(m_refs, refs);
        else if (!merged.empty())
            m_refs = std::move(merged);
        else
            m_refs.assign(refs.begin(), refs.end());
        m_isNarrow = true;
    }

    void exclude(const Lists& lists)
    {
        takeAll();
        if (lists.total == 0 || m_refs.empty())
            return;
        if (lists.lists.size() == 1)
            m_refs = difference(m_refs, lists.lists.front());
        else
            m_refs = difference(m_refs, disjointUnion(lists.lists));
    }

    void filter(const Matcher& matcher)
    {
        const ShapedMatcher shaped(matcher);
        std::erase_if(m_refs, [&](std::uint32_t ref) {
            return !shaped.matches(m_index.m_table.find(ref)->labels().get(matcher.name()));
        });
    }

    void takeAll()
    {
        if (m_isNarrow)
            return;
        m_refs.reserve(m_index.m_table.size());
        m_index.m_table.each([&](const MemorySeries& series) { m_refs.push_back(static_cast<std::uint32_t>(series.ref())); });
        m_isNarrow = true;
    }

    const Index& m_index;
    std::vector<Lists> m_found;   ///< of required matchers
    std::vector<Lists> m_refused; ///< to be taken away
    std::vector<Asked> m_asked;
    Refs m_refs;
    bool m_isNarrow = false; ///< m_refs holds; before, everything does
};

Refs Index::select(const std::vector<model::Matcher>& matchers) const { return Selecting(*this).run(matchers); }

} // namespace halab::tsdb
