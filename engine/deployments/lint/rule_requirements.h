#pragma once

// The terms in which a lint rule declares the facts that it depends on. uncertainty.h compares them with the gaps.

#include "deploy/deployment.h"
#include "deploy/gaps.h"

#include <algorithm>
#include <array>
#include <cassert>
#include <cstddef>
#include <initializer_list>
#include <span>
#include <string_view>

namespace halab::lint {

/// A part of a server's setup, such as its flags, that must be known before a lint rule can be applied.
struct RuleRequirement {
    /// The kind of server that the requirement applies to. `Other` means both Prometheus and Alertmanager.
    deploy::ServerKind kind = deploy::ServerKind::Other;
    deploy::ServerAspect aspect = deploy::ServerAspect::Other;
    std::string_view keys = {}; ///< Space-separated names of the individual settings that the rule reads. See Gap::key.
    /// True if the rule needs `aspect` to have been read completely.
    bool mustBeComplete = false;
};

/// All requirements of one rule. The constructors are explicit, so a rule that omits its requirements does not compile.
class RuleRequirements {
public:
    explicit constexpr RuleRequirements() = default;
    explicit constexpr RuleRequirements(std::initializer_list<RuleRequirement> requirements)
        : m_count(requirements.size())
    {
        assert(m_count <= m_requirements.size());
        std::ranges::copy(requirements, m_requirements.begin());
    }

    std::span<const RuleRequirement> all() const { return {m_requirements.data(), m_count}; }

private:
    std::array<RuleRequirement, 6> m_requirements{};
    std::size_t m_count = 0;
};

namespace needs {

constexpr RuleRequirement prometheus(deploy::ServerAspect aspect, std::string_view keys = {})
{
    return {deploy::ServerKind::Prometheus, aspect, keys};
}
constexpr RuleRequirement alertmanager(deploy::ServerAspect aspect, std::string_view keys = {})
{
    return {deploy::ServerKind::Alertmanager, aspect, keys};
}
constexpr RuleRequirement both(deploy::ServerAspect aspect, std::string_view keys = {})
{
    return {deploy::ServerKind::Other, aspect, keys};
}
/// Returns a copy of `requirement` with `mustBeComplete` set. Use it for a lint rule that reports something as missing,
/// which is reliable only if the input was read completely.
constexpr RuleRequirement complete(RuleRequirement requirement)
{
    return {requirement.kind, requirement.aspect, requirement.keys, true};
}

inline constexpr RuleRequirement prometheusPair = prometheus(deploy::ServerAspect::Replicas, "pair");
inline constexpr RuleRequirement prometheusYml = prometheus(deploy::ServerAspect::Configuration);
inline constexpr RuleRequirement alertingSection = prometheus(deploy::ServerAspect::Configuration, "alertmanagers");
inline constexpr RuleRequirement ruleFiles = prometheus(deploy::ServerAspect::Rules);
inline constexpr RuleRequirement expressions = prometheus(deploy::ServerAspect::Rules, "expr");
inline constexpr RuleRequirement jobs = prometheus(deploy::ServerAspect::Jobs);
inline constexpr RuleRequirement targets = prometheus(deploy::ServerAspect::Jobs, "targets");
inline constexpr RuleRequirement labelVariables = prometheus(deploy::ServerAspect::Environment, "external_labels");

inline constexpr RuleRequirement alertmanagerCluster = alertmanager(deploy::ServerAspect::Replicas, "pair");
inline constexpr RuleRequirement alertmanagerYml = alertmanager(deploy::ServerAspect::Configuration);
inline constexpr RuleRequirement alertmanagerNetwork = alertmanager(deploy::ServerAspect::Network);
inline constexpr RuleRequirement peerFlags =
    alertmanager(deploy::ServerAspect::Flags, "cluster.peer cluster.listen-address");
inline constexpr RuleRequirement advertiseFlags =
    alertmanager(deploy::ServerAspect::Flags, "cluster.advertise-address cluster.listen-address");

/// The keys of the flags that move a server's web pages to another path.
inline constexpr std::string_view pathFlags = "web.route-prefix web.external-url";

} // namespace needs

} // namespace halab::lint
