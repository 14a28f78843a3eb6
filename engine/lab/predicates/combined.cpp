// The predicates `all`, `any` and `not`, which combine other predicates.

#include "lab/evidence/evidence.h"
#include "lab/loading/loading.h"
#include "lab/predicates/of_nodes.h"
#include "lab/predicates/table.h"

#include <algorithm>

namespace halab::lab {

namespace combined_detail {

class Several : public Predicate {
public:
    std::vector<std::string> names() const final { return collect(&Predicate::names); }

    std::vector<const Question*> questions() const final { return collect(&Predicate::questions); }

    bool canBeTold(const Evidence& evidence) const final
    {
        return std::ranges::all_of(m_parts, [&](const PredicatePtr& part) { return part->canBeTold(evidence); });
    }

protected:
    Several() = default;
    Several(const yaml::Node& list, Reading& reading)
    {
        if (list.kind != yaml::Node::Kind::Sequence || list.items.empty())
            reading.complain(list, "“all” and “any” need a list of predicates");
        for (const auto& item : list.items)
            add(loading::predicateAlone(item, reading));
    }

    void add(PredicatePtr part)
    {
        if (part) // otherwise a parse error has been reported
            m_parts.push_back(std::move(part));
    }

    /// Calls `getter` on each part and concatenates the results.
    template <class T> std::vector<T> collect(std::vector<T> (Predicate::*of)() const) const
    {
        std::vector<T> out;
        for (const auto& part : m_parts) {
            auto own = (part.get()->*of)();
            out.insert(out.end(), own.begin(), own.end());
        }
        return out;
    }

    std::vector<Finding> findings(const Scope& scope, Evidence& evidence) const
    {
        std::vector<Finding> out;
        out.reserve(m_parts.size());
        for (const auto& part : m_parts)
            out.push_back(part->judge(scope, evidence));
        return out;
    }

    const LintWish* firstWish() const
    {
        for (const auto& part : m_parts)
            if (const auto* wish = part->lintWish())
                return wish;
        return nullptr;
    }

private:
    std::vector<PredicatePtr> m_parts;
};

class All final : public Several {
public:
    All(const yaml::Node& list, Reading& reading)
        : Several(list, reading)
    {
    }
    std::vector<std::string> needs() const override { return collect(&Predicate::needs); }
    std::vector<std::string> wantsUp() const override { return collect(&Predicate::wantsUp); }
    const LintWish* lintWish() const override { return firstWish(); }
    Finding judge(const Scope& scope, Evidence& evidence) const override { return allOf(findings(scope, evidence)); }
};

class Any final : public Several {
public:
    Any(const yaml::Node& list, Reading& reading)
        : Several(list, reading)
    {
    }
    std::vector<std::string> silentWithout() const override { return collect(&Predicate::silentWithout); }
    Finding judge(const Scope& scope, Evidence& evidence) const override { return anyOf(findings(scope, evidence)); }
};

class Not final : public Several {
public:
    Not(const yaml::Node& node, Reading& reading) { add(loading::predicateAlone(node, reading)); }

    Finding judge(const Scope& scope, Evidence& evidence) const override
    {
        auto found = allOf(findings(scope, evidence));
        if (found.truth != Truth::Unknown)
            found = found.truth == Truth::True ? Finding::no() : Finding::yes(evidence.now());
        return found;
    }
};

} // namespace combined_detail

const PredicateKind allPredicate{"all", readPredicate<combined_detail::All>};
const PredicateKind anyPredicate{"any", readPredicate<combined_detail::Any>};
const PredicateKind notPredicate{"not", readPredicate<combined_detail::Not>};

} // namespace halab::lab
