#pragma once

// Generates random configurations that use YAML anchors and merge keys. The output is deterministic for a given seed.

#include <QByteArray>
#include <QByteArrayList>

#include <cstdint>
#include <map>
#include <random>
#include <vector>

namespace halab::test {

// The schemas omit the `location` key of a time interval. After that key, upstream prints the next map on a single
// line.

/// The keys and candidate values of one kind of YAML map. `$name` in a value expands to a generated map of the kind
/// `name`.
struct YamlMapSchema {
    struct Key {
        const char* name;
        QByteArrayList values;
        int percent = 25; ///< The probability, in percent, that a randomly generated YAML map contains this key.
    };
    std::vector<Key> keys;
};

/// Schemas by kind name. The root map has the kind "top".
using YamlMapSchemas = std::map<QByteArray, YamlMapSchema>;

class MergeKeyConfigGenerator {
public:
    MergeKeyConfigGenerator(std::uint32_t seed, const YamlMapSchemas& schemas)
        : m_random(seed)
        , m_schemas(schemas)
    {
    }

    /// Generates a map of the kind "top" in flow style. Each member has its own line, so that error locations are
    /// distinguishable.
    QByteArray generate()
    {
        m_anchors.clear();
        m_anchorCount = 0;
        return generateMap("top", 0) + "\n";
    }

private:
    bool chance(int percent) { return randomBelow(100) < percent; }
    int randomBelow(int limit) { return static_cast<int>(m_random() % static_cast<unsigned>(limit)); }
    template <class List> const auto& pick(const List& list)
    {
        return list[randomBelow(static_cast<int>(list.size()))];
    }

    QByteArray generateMap(const QByteArray& kind, int depth)
    {
        const auto anchor = chance(40) ? "a" + QByteArray::number(++m_anchorCount) : QByteArray();
        QByteArrayList members;
        for (const auto& [key, values, percent] : m_schemas.at(kind).keys)
            if (percent == 100 || chance(depth > 8 ? percent / 4 : percent))
                members << key + QByteArray(": ") + value(pick(values), depth);
        while (chance(depth == 0 ? 10 : 35))
            members.insert(randomBelow(static_cast<int>(members.size()) + 1), generateMergeKey(kind, depth));
        if (!members.isEmpty() && chance(1))
            members << QByteArray(pick(members)); // a duplicate key
        if (chance(1))
            members.insert(
                randomBelow(static_cast<int>(members.size()) + 1), pick(QByteArrayList{"foo: 1", "'<<': {}"}));
        if (!anchor.isEmpty())
            m_anchors[kind] << anchor; // added last, because a map cannot refer to itself
        return (anchor.isEmpty() ? "" : "&" + anchor + " ") + "{" + members.join(",\n") + "}";
    }

    QByteArray generateMergeKey(const QByteArray& kind, int depth)
    {
        const auto generateSource = [&] {
            const auto& anchors = m_anchors[kind];
            return anchors.isEmpty() || chance(20) ? generateMap(kind, depth + 2) : "*" + pick(anchors);
        };
        if (chance(70))
            return "<<: " + generateSource();
        QByteArrayList sources;
        for (int i = randomBelow(4); i > 0; --i)
            sources << generateSource();
        return "<<: [" + sources.join(", ") + "]";
    }

    /// Returns `text` with each `$name` replaced by a generated map of that kind.
    QByteArray value(QByteArray text, int depth)
    {
        for (qsizetype offset = text.indexOf('$'); offset >= 0; offset = text.indexOf('$', offset)) {
            auto end = offset + 1;
            while (end < text.size() && text[end] >= 'a' && text[end] <= 'z')
                ++end;
            const auto name = text.mid(offset + 1, end - offset - 1);
            const auto expansion = name.isEmpty() ? "$" : generateMap(name, depth + 1);
            text.replace(offset, end - offset, expansion);
            offset += expansion.size();
        }
        return text;
    }

    std::mt19937 m_random;
    const YamlMapSchemas& m_schemas;
    /// The YAML anchors generated so far, keyed by the schema name (kind) of the anchored map.
    std::map<QByteArray, QByteArrayList> m_anchors;
    int m_anchorCount = 0;
};

inline const YamlMapSchemas& alertmanagerMapSchemas()
{
    static const YamlMapSchemas schemas{
        {"top",
            {{{"global", {"$global", "~"}, 50}, {"inhibit_rules", {"[$rule]", "[$rule, $rule]"}, 50},
                {"route", {"$root"}, 100},
                {"receivers", {"[{name: r}, {name: s}]", "[{name: r}, {name: s}, $receiver]"}, 100},
                {"templates", {"[a]", "[]"}},
                {"time_intervals", {"[{name: t, time_intervals: [$interval, $interval]}]"}, 100}}}},
        {"root",
            {{{"receiver", {"r"}, 100}, {"group_by", {"[a]", "[b, a]"}}, {"group_wait", {"1s", "~"}},
                {"routes", {"[$route, $route, $route]"}, 90}}}},
        {"route",
            {{{"receiver", {"r", "s", "~"}, 40}, {"group_by", {"[a]", "[b, a]", "['...']", "~"}},
                {"match", {"$labels", "~"}, 40}, {"match_re", {"$labels"}, 40},
                {"matchers", {"['a=b']", "['c!=d', 'a=~e']", "[]", "~"}, 40}, {"continue", {"true", "false", "~"}},
                {"group_wait", {"1s", "5m", "~"}}, {"repeat_interval", {"1h", "2h"}},
                {"mute_time_intervals", {"[t]", "[]"}}, {"routes", {"[$route]", "[$route, $route]", "~"}, 20}}}},
        {"labels", {{{"a", {"b", "5", "''"}}, {"b", {"c", "true"}}, {"c", {"d"}}, {"d", {"e|f"}}}}},
        {"rule",
            {{{"source_match", {"$labels"}}, {"source_match_re", {"$labels"}},
                {"source_matchers", {"['a=b']", "['b=c']"}, 40}, {"target_match", {"$labels"}},
                {"target_matchers", {"['x=y']"}, 40}, {"equal", {"[a]", "[b, c]"}, 40}}}},
        {"receiver",
            {{{"name", {"x", "y"}, 100}, {"webhook_configs", {"[$webhook]", "[$webhook, $webhook]", "[]"}, 60},
                {"email_configs", {"[$email]"}}}}},
        {"webhook",
            {{{"url", {"'http://a'", "'http://b/c'"}, 80}, {"http_config", {"$http", "~"}, 50},
                {"max_alerts", {"5", "~"}}, {"send_resolved", {"false", "~"}}}}},
        {"email",
            {{{"to", {"a"}, 95}, {"from", {"b"}, 95}, {"smarthost", {"'h:25'", "'i:25'"}, 95},
                {"headers", {"$labels"}, 50}, {"tls_config", {"$tls"}, 50}, {"require_tls", {"false", "true"}},
                {"auth_password", {"s", "~"}}}}},
        {"http",
            {{{"basic_auth", {"$basic"}}, {"authorization", {"$authorization"}, 10}, {"tls_config", {"$tls", "~"}, 50},
                {"proxy_url", {"'http://p:1'", "~"}}, {"follow_redirects", {"false", "true", "~"}},
                {"bearer_token", {"x"}, 3}}}},
        {"basic", {{{"username", {"u", "v"}, 50}, {"password", {"p"}, 50}, {"password_file", {"f"}, 5}}}},
        {"authorization", {{{"type", {"T"}, 50}, {"credentials", {"c"}, 50}}}},
        {"tls",
            {{{"server_name", {"n", "m"}}, {"insecure_skip_verify", {"true", "false"}}, {"min_version", {"TLS12"}}}}},
        {"global",
            {{{"resolve_timeout", {"1m", "~"}}, {"http_config", {"$http"}, 50}, {"smtp_from", {"f"}},
                {"smtp_smarthost", {"'g:25'", "''"}}, {"smtp_require_tls", {"false"}},
                {"slack_api_url", {"'http://s'"}}}}},
        {"interval",
            {{{"weekdays", {"[monday]", "['monday:friday']"}, 50}, {"months", {"['1:3']"}}, {"times", {"[$times]"}}}}},
        {"times", {{{"start_time", {"'01:00'", "'02:00'"}, 95}, {"end_time", {"'03:00'", "'04:00'"}, 95}}}},
    };
    return schemas;
}

inline const YamlMapSchemas& prometheusMapSchemas()
{
    static const YamlMapSchemas schemas{
        {"top",
            {{{"global", {"$global", "~"}, 60}, {"rule_files", {"[/a.yml]", "[/b.yml, '/c*.yml']", "~"}},
                {"alerting", {"$alerting", "~"}, 50}, {"scrape_configs", {"[$job]", "[$job, $job, $job]"}, 90},
                {"storage", {"{exemplars: $exemplars}", "~"}, 15}}}},
        {"global",
            {{{"scrape_interval", {"20s", "1m", "~"}, 50}, {"scrape_timeout", {"5s", "30s"}, 20},
                {"evaluation_interval", {"10s"}}, {"external_labels", {"$labels", "~"}, 50}}}},
        {"labels", {{{"a", {"b", "5"}}, {"b", {"c", "true"}}, {"c", {"d"}}, {"d", {"e"}}}}},
        {"exemplars", {{{"max_exemplars", {"5", "7", "~"}, 60}}}},
        {"alerting",
            {{{"alert_relabel_configs", {"[$relabel]", "~"}},
                {"alertmanagers", {"[$manager]", "[$manager, $manager]"}, 80}}}},
        {"manager",
            {{{"timeout", {"5s", "7s"}}, {"path_prefix", {"/x", "~"}}, {"static_configs", {"[$group]"}, 60},
                {"api_version", {"v1", "v2"}}, {"follow_redirects", {"false"}},
                {"relabel_configs", {"[$relabel]"}, 15}}}},
        {"group", {{{"targets", {"['a:1']", "['b:1', 'c:2']"}, 80}, {"labels", {"$labels", "~"}, 60}}}},
        {"relabel",
            {{{"source_labels", {"[a]", "[b, c]"}, 50}, {"target_label", {"x", "y"}, 90},
                {"regex", {"'(.*)b'", "a", "~"}}, {"replacement", {"r", "$1", "~"}}, {"separator", {"'-'", "~"}},
                {"action", {"replace", "lowercase"}, 10}}}},
        {"job",
            {{{"job_name", {"a", "b", "c", "d", "e", "f", "g", "h", "i", "j", "k"}, 95},
                {"honor_labels", {"true", "false", "~"}}, {"honor_timestamps", {"false", "~"}},
                {"params", {"$params", "~"}}, {"scrape_interval", {"20s", "30s", "~"}}, {"scrape_timeout", {"3s", "~"}},
                {"metrics_path", {"/x", "/y", "~"}}, {"scheme", {"http", "~"}}, {"sample_limit", {"5", "~"}},
                {"body_size_limit", {"1MB", "~"}}, {"follow_redirects", {"false", "~"}},
                {"static_configs", {"[$group]", "[$group, $group]"}, 60}, {"relabel_configs", {"[$relabel]", "[]"}},
                {"metric_relabel_configs", {"[$relabel, $relabel]"}, 15}}}},
        {"params", {{{"a", {"[b]", "[]"}}, {"b", {"[c, d]"}}, {"c", {"[d]"}}}}},
    };
    return schemas;
}

} // namespace halab::test
