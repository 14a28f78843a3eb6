// The predicates `all`, `any` and `not`, which combine other predicates.

#include "lab/evidence/evidence.h"
#include "lab/loading/loading.h"
#include "lab/predicates/per_node_predicate.h"
#include "lab/predicates/table.h"

#include <algorithm>

namespace halab::lab {

namespace {

class CompositePredicate : public Predicate {
public:
    CompositePredicate(const yaml::Node& list, Reading& reading)
    {
        if (list.kind != yaml::Node::Kind::Sequence || list.items.empty())
            reading.complain(list, "“all” and “any” need a list of predicates");
        for (const auto& item : list.items)
            add(loading::predicateAlone(item, reading));
    }

    std::vector<std::string> referencedNodes() const final { return collect(&Predicate::referencedNodes); }

    std::vector<const Question*> questions() const final { return collect(&Predicate::questions); }

    bool isObservable(const Evidence& evidence) const final
    {
        return std::ranges::all_of(m_parts, [&](const PredicatePtr& part) { return part->isObservable(evidence); });
    }

protected:
    CompositePredicate() = default;

    void add(PredicatePtr part)
    {
        if (part) // otherwise a parse error has been reported
            m_parts.push_back(std::move(part));
    }

    /// Calls `getter` on each part and concatenates the results.
    template <class T> std::vector<T> collect(std::vector<T> (Predicate::*getter)() const) const
    {
        std::vector<T> out;
        for (const auto& part : m_parts) {
            auto values = (part.get()->*getter)();
            out.append_range(values);
        }
        return out;
    }

    std::vector<PredicateResult> evaluateParts(const EvidenceScope& scope, Evidence& evidence) const
    {
        std::vector<PredicateResult> out;
        out.reserve(m_parts.size());
        for (const auto& part : m_parts)
            out.push_back(part->evaluate(scope, evidence));
        return out;
    }

    const LintFilter* firstLintFilter() const
    {
        for (const auto& part : m_parts)
            if (const auto* filter = part->lintFilter())
                return filter;
        return nullptr;
    }

private:
    std::vector<PredicatePtr> m_parts;
};

class AllPredicate final : public CompositePredicate {
public:
    using CompositePredicate::CompositePredicate;
    std::vector<std::string> requiredNodes() const override { return collect(&Predicate::requiredNodes); }
    std::vector<std::string> nodesRequiredByInvariant() const override
    {
        return collect(&Predicate::nodesRequiredByInvariant);
    }
    const LintFilter* lintFilter() const override { return firstLintFilter(); }
    PredicateResult evaluate(const EvidenceScope& scope, Evidence& evidence) const override
    {
        return allOf(evaluateParts(scope, evidence));
    }
};

class AnyPredicate final : public CompositePredicate {
public:
    using CompositePredicate::CompositePredicate;
    std::vector<std::string> evidenceSourceNodes() const override { return collect(&Predicate::evidenceSourceNodes); }
    PredicateResult evaluate(const EvidenceScope& scope, Evidence& evidence) const override
    {
        return anyOf(evaluateParts(scope, evidence));
    }
};

class NotPredicate final : public CompositePredicate {
public:
    NotPredicate(const yaml::Node& node, Reading& reading) { add(loading::predicateAlone(node, reading)); }

    PredicateResult evaluate(const EvidenceScope& scope, Evidence& evidence) const override
    {
        auto result = allOf(evaluateParts(scope, evidence));
        if (result.truth != Truth::Unknown)
            result = result.truth == Truth::True ? PredicateResult::no() : PredicateResult::yes(evidence.now());
        return result;
    }
};

} // namespace

const PredicateKind allPredicate{"all", readPredicate<AllPredicate>};
const PredicateKind anyPredicate{"any", readPredicate<AnyPredicate>};
const PredicateKind notPredicate{"not", readPredicate<NotPredicate>};

} // namespace halab::lab
