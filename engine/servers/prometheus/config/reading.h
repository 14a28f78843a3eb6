#pragma once

// How Go's YAML package ends a bad document: type errors and unknown keys are collected and
// reported together; an error of a value's own check ends the reading at once and alone.

#include "base/time.h"
#include "base/yaml.h"
#include "model/labels.h"
#include "prometheus/relabel/relabel.h"
#include "prometheus/traits.h"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace halab::prometheus {

class Reading {
public:
    /// `passesOver`: what the release does not know, and others do, is left out and told.
    explicit Reading(std::string_view file, const Traits& traits, bool passesOver = false)
        : m_traits(traits)
        , m_complaints(std::string(file), traits.isFutureRelease)
        , m_passesOver(passesOver)
    {
    }

    const Traits& traits() const { return m_traits; }

    yaml::Complaints& complaints() { return m_complaints; }

    /// A value is not acceptable: ends the reading; the first one stays.
    void refuse(const yaml::Node& where, std::string message);
    bool isRefused() const { return m_refusal.has_value(); }
    /// True while nothing was complained about: the moment for checks that look at whole values.
    bool isClean() const { return !m_refusal && m_complaints.empty(); }

    Status outcome() const;

    // Values with a check of their own. Null sets the zero value, as in the original.
    void duration(yaml::Map& map, std::string_view key, Duration& out);
    void duration(const yaml::Node& node, Duration& out);
    void unsignedInteger(const yaml::Node& node, std::string_view goType, std::uint64_t& out);
    /// Those that `out` has stay, as in a Go map.
    void labels(const yaml::Node& node, std::string_view goType, std::map<std::string, std::string>& out);
    void relabelConfigs(const yaml::Node& node, std::string_view emptyMessage, RelabelConfigs& out);
    bool isLabelName(std::string_view name) const;

    bool passesOver() const { return m_passesOver; }
    /// What was read and nothing comes of, by its place: "prometheus.yml:12: kubernetes_sd_configs".
    void tellWithoutEffect(const yaml::Node& where, std::string_view key);
    /// Those, and the unknown keys that were passed over.
    std::vector<std::string> withoutEffect() const;

    /// Calls `use` with each element, which puts it into `out`: a list replaces what was there.
    template <class T, class Use>
    void list(yaml::Map& map, std::string_view key, std::string_view goType, std::vector<T>& out, Use use)
    {
        map.read(key, [this, type = std::string(goType), &out, use](const yaml::Node& node) {
            out.clear();
            each(node, type, use);
        });
    }

    /// Calls `use` with each element; a node that is no list is complained about.
    template <class Use>
    void each(const yaml::Node& node, std::string_view goType, Use use)
    {
        if (node.kind == yaml::Node::Kind::Sequence)
            for (const yaml::Node& item : node.items)
                use(item);
        else if (!node.isNull())
            wrongType(node, goType);
    }

    /// cannot unmarshal !!str `x` into goType
    void wrongType(const yaml::Node& node, std::string_view goType);

private:
    RelabelConfig relabelConfig(const yaml::Node& node);

    const Traits& m_traits;
    yaml::Complaints m_complaints;
    std::optional<Error> m_refusal;
    bool m_passesOver;
    std::vector<std::string> m_withoutEffect;
};

} // namespace halab::prometheus
