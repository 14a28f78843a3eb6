// The effective configuration as YAML, keys in the order of the original's structs.

#include "base/durations.h"
#include "base/gotext.h"
#include "base/text.h"
#include "base/url_text.h"
#include "base/yaml.h"
#include "prometheus/config/client_keys.h"
#include "prometheus/config/config_keys.h"

namespace halab::prometheus {

namespace {

class KeyPrinter final : public ConfigVisitor {
public:
    explicit KeyPrinter(const Traits& traits) : ConfigVisitor(traits) {}

    const std::string& all() const { return m_text; }

    void text(const ConfigKey& key, std::string& value) override
    {
        if (isShown(key, !value.empty()))
            pair(key, value);
    }
    void secret(const ConfigKey& key, std::string& value) override
    {
        if (isShown(key, !value.empty()))
            line(key.name + std::string(value.empty() ? ": null" : ": <secret>"));
    }
    void url(const ConfigKey& key, std::string& value) override
    {
        if (isShown(key, !value.empty()))
            pair(key, withoutPassword(value));
    }
    void tlsVersion(const ConfigKey& key, std::string& value) override
    {
        if (!isShown(key, !value.empty()))
            return;
        const bool isNamed = traits().isAtLeast(v2_43); // before, it was the protocol's number
        line(key.name + (": " + (isNamed ? value : std::to_string(0x0301 + (value.back() - '0')))));
    }
    void path(const ConfigKey& key, std::string& value) override { text(key, value); }
    void paths(const ConfigKey& key, std::vector<std::string>& values) override { stringList(key, values, ""); }
    void boolean(const ConfigKey& key, bool& value) override { plain(key, value, value ? "true" : "false"); }
    void optionalBoolean(const ConfigKey& key, std::optional<bool>& value) override
    {
        if (isShown(key, value.has_value()))
            line(key.name + std::string(value.value_or(false) ? ": true" : ": false"));
    }
    void duration(const ConfigKey& key, Duration& value) override
    {
        plain(key, value != Duration::zero(), formatDuration(value));
    }
    void unsignedInteger(const ConfigKey& key, std::uint64_t& value) override { plain(key, value != 0, std::to_string(value)); }
    void integer(const ConfigKey& key, long long& value) override { plain(key, value != 0, std::to_string(value)); }
    void number(const ConfigKey& key, double& value) override { plain(key, value != 0, goFormatG(value)); }
    void byteSize(const ConfigKey& key, std::uint64_t& value) override { plain(key, value != 0, formatByteSize(value)); }
    void stringList(const ConfigKey& key, std::vector<std::string>& values, const char*) override
    {
        if (isShown(key, !values.empty()))
            list(yaml::quoteScalar(key.name), values);
    }
    void secrets(const ConfigKey& key, std::vector<std::string>& values) override
    {
        std::vector<std::string> hidden(values.size(), "<secret>");
        stringList(key, hidden, "");
    }
    void stringMap(const ConfigKey& key, std::map<std::string, std::string>& values) override { named(key, values); }
    void labels(const ConfigKey& key, model::Labels& labels, const char*) override { named(key, labels); }
    void stringListMap(const ConfigKey& key, std::map<std::string, std::vector<std::string>>& values) override
    {
        if (!isShown(key, !values.empty()))
            return;
        const Depth depth(*this, key);
        for (const auto& [name, texts] : values)
            list(yaml::quoteScalar(name), texts);
    }
    void secretListMap(const ConfigKey& key, std::map<std::string, std::vector<std::string>>& values) override
    {
        auto hidden = values;
        for (auto& [name, texts] : hidden)
            texts.assign(texts.size(), "<secret>");
        stringListMap(key, hidden);
    }
    void headers(const ConfigKey& key, std::map<std::string, outbound::HeaderValues>& headers) override
    {
        if (!isShown(key, !headers.empty()))
            return;
        const Depth depth(*this, key);
        for (auto& [name, values] : headers) {
            const std::string quoted = yaml::quoteScalar(name);
            const Depth inner(*this, quoted.c_str());
            keysOf(*this, values);
        }
    }
    void relabelConfigs(const ConfigKey& key, RelabelConfigs& configs, const char*) override
    {
        if (!isShown(key, !configs.empty()))
            return;
        const Depth depth(*this, key);
        for (const RelabelConfig& config : configs) {
            m_dash = true;
            relabel(config);
        }
    }
    void visitBlock(const ConfigKey& key, const Block& block) override
    {
        if (!isShown(key, block.isPresent))
            return;
        const Depth depth(*this, key);
        block.visitKeys(*this);
    }
    void visitList(const ConfigKey& key, const List& list) override
    {
        if (!isShown(key, list.size > 0))
            return;
        if (list.size == 0)
            return line(key.name + std::string(": []"));
        const Depth depth(*this, key);
        for (std::size_t i = 0; i < list.size; ++i) {
            m_dash = true;
            list.visitKeys(*this, i);
            if (std::exchange(m_dash, false))
                m_text.append(static_cast<std::size_t>(2 * m_depth - 2), ' ').append("- {}\n");
        }
    }

private:
    /// What stands below a key; nothing is written as {}.
    class Depth {
    public:
        Depth(KeyPrinter& printer, const ConfigKey& key) : m_printer(printer)
        {
            printer.line(std::string(key.name) + ":");
            ++printer.m_depth;
            m_begin = printer.m_text.size();
        }
        ~Depth()
        {
            --m_printer.m_depth;
            if (m_printer.m_text.size() == m_begin)
                m_printer.m_text.insert(m_begin - 1, " {}");
        }
        Depth(const Depth&) = delete;
        Depth& operator=(const Depth&) = delete;

    private:
        KeyPrinter& m_printer;
        std::size_t m_begin = 0;
    };

    bool isShown(const ConfigKey& key, bool saysAnything) const
    {
        return key.existsIn(traits()) && (saysAnything || key.isAlwaysPrinted(traits()));
    }
    void plain(const ConfigKey& key, bool saysAnything, const std::string& value)
    {
        if (isShown(key, saysAnything))
            line(key.name + (": " + value));
    }
    void pair(const ConfigKey& key, std::string_view value)
    {
        const std::string head = std::string(key.name) + ": ";
        const auto indent = static_cast<std::size_t>(2 * m_depth);
        line(head + yaml::blockScalar(value, indent + 2, indent + head.size()));
    }
    template <class Texts> void named(const ConfigKey& key, const Texts& texts)
    {
        if (!isShown(key, !texts.empty()))
            return;
        const Depth depth(*this, key);
        for (const auto& [name, value] : texts)
            pair(yaml::quoteScalar(name).c_str(), value);
    }
    /// Lists stand at the depth of their key, in this dialect.
    void list(const std::string& name, const std::vector<std::string>& values)
    {
        line(name + (values.empty() ? ": []" : ":"));
        for (const std::string& value : values)
            line("- " + yaml::quoteScalar(value));
    }
    void line(const std::string& content)
    {
        m_text.append(static_cast<std::size_t>(2 * (m_depth - (m_dash ? 1 : 0))), ' ');
        if (std::exchange(m_dash, false))
            m_text += "- ";
        m_text += content;
        m_text += '\n';
    }
    void relabel(const RelabelConfig& config);

    std::string m_text;
    int m_depth = 0;
    bool m_dash = false;
};

void KeyPrinter::relabel(const RelabelConfig& config)
{
    const std::string regex = config.pattern();
    if (!config.sourceLabels.empty())
        line("source_labels: [" + joined(config.sourceLabels, ", ", yaml::quoteScalar) + "]");
    if (!config.separator.empty() || traits().isAtLeast(v3_14))
        pair("separator", config.separator);
    if (regex.empty())
        line("regex: null"); // as Go's reader of expressions writes none
    else if (regex != defaultRelabelRegex || !traits().isAtLeast(v2_54))
        pair("regex", regex);
    if (config.modulus != 0)
        line("modulus: " + std::to_string(config.modulus));
    if (!config.targetLabel.empty())
        pair("target_label", config.targetLabel);
    if (!config.replacement.empty() || traits().isAtLeast(v3_14))
        pair("replacement", config.replacement);
    pair("action", relabelActionName(config.action));
}

} // namespace

std::string printConfig(const Config& config, const Traits& traits)
{
    Config shown = config; // a description is made for readers, too
    std::erase_if(shown.scrapeConfigs, [](const ScrapeConfig& job) { return !job.file.empty(); });
    KeyPrinter printer(traits);
    keysOf(printer, shown);
    return printer.all();
}

} // namespace halab::prometheus
