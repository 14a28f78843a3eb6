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

class KeyPrinter final : public Keys {
public:
    explicit KeyPrinter(const Traits& traits) : Keys(traits) {}

    const std::string& all() const { return m_text; }

    void text(const Key& key, std::string& value) override
    {
        if (isShown(key, !value.empty()))
            pair(key, value);
    }
    void secret(const Key& key, std::string& value) override
    {
        if (isShown(key, !value.empty()))
            line(key.name + std::string(value.empty() ? ": null" : ": <secret>"));
    }
    void url(const Key& key, std::string& value) override
    {
        if (isShown(key, !value.empty()))
            pair(key, withoutPassword(value));
    }
    void tlsVersion(const Key& key, std::string& value) override
    {
        if (!isShown(key, !value.empty()))
            return;
        const bool isNamed = traits().knows(v2_43); // before, it was the protocol's number
        line(key.name + (": " + (isNamed ? value : std::to_string(0x0301 + (value.back() - '0')))));
    }
    void path(const Key& key, std::string& value) override { text(key, value); }
    void paths(const Key& key, std::vector<std::string>& values) override { texts(key, values, ""); }
    void boolean(const Key& key, bool& value) override { plain(key, value, value ? "true" : "false"); }
    void choice(const Key& key, std::optional<bool>& value) override
    {
        if (isShown(key, value.has_value()))
            line(key.name + std::string(value.value_or(false) ? ": true" : ": false"));
    }
    void duration(const Key& key, Duration& value) override
    {
        plain(key, value != Duration::zero(), formatDuration(value));
    }
    void count(const Key& key, std::uint64_t& value) override { plain(key, value != 0, std::to_string(value)); }
    void integer(const Key& key, long long& value) override { plain(key, value != 0, std::to_string(value)); }
    void number(const Key& key, double& value) override { plain(key, value != 0, goFormatG(value)); }
    void byteSize(const Key& key, std::uint64_t& value) override { plain(key, value != 0, formatByteSize(value)); }
    void texts(const Key& key, std::vector<std::string>& values, const char*) override
    {
        if (isShown(key, !values.empty()))
            list(yaml::quoteScalar(key.name), values);
    }
    void secrets(const Key& key, std::vector<std::string>& values) override
    {
        std::vector<std::string> hidden(values.size(), "<secret>");
        texts(key, hidden, "");
    }
    void textsByName(const Key& key, std::map<std::string, std::string>& values) override { named(key, values); }
    void labels(const Key& key, model::Labels& labels, const char*) override { named(key, labels); }
    void listsByName(const Key& key, std::map<std::string, std::vector<std::string>>& values) override
    {
        if (!isShown(key, !values.empty()))
            return;
        const Depth depth(*this, key);
        for (const auto& [name, texts] : values)
            list(yaml::quoteScalar(name), texts);
    }
    void secretsByName(const Key& key, std::map<std::string, std::vector<std::string>>& values) override
    {
        auto hidden = values;
        for (auto& [name, texts] : hidden)
            texts.assign(texts.size(), "<secret>");
        listsByName(key, hidden);
    }
    void headers(const Key& key, std::map<std::string, outbound::HeaderValues>& headers) override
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
    void relabels(const Key& key, RelabelConfigs& configs, const char*) override
    {
        if (!isShown(key, !configs.empty()))
            return;
        const Depth depth(*this, key);
        for (const RelabelConfig& config : configs) {
            m_dash = true;
            relabel(config);
        }
    }
    void visitBlock(const Key& key, const Block& block) override
    {
        if (!isShown(key, block.isThere))
            return;
        const Depth depth(*this, key);
        block.describe(*this);
    }
    void visitList(const Key& key, const List& list) override
    {
        if (!isShown(key, list.size > 0))
            return;
        if (list.size == 0)
            return line(key.name + std::string(": []"));
        const Depth depth(*this, key);
        for (std::size_t i = 0; i < list.size; ++i) {
            m_dash = true;
            list.describe(*this, i);
            if (std::exchange(m_dash, false))
                m_text.append(static_cast<std::size_t>(2 * m_depth - 2), ' ').append("- {}\n");
        }
    }

private:
    /// What stands below a key; nothing is written as {}.
    class Depth {
    public:
        Depth(KeyPrinter& printer, const Key& key) : m_printer(printer)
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

    bool isShown(const Key& key, bool saysAnything) const
    {
        return key.isOf(traits()) && (saysAnything || key.isAlwaysPrinted(traits()));
    }
    void plain(const Key& key, bool saysAnything, const std::string& value)
    {
        if (isShown(key, saysAnything))
            line(key.name + (": " + value));
    }
    void pair(const Key& key, std::string_view value)
    {
        const std::string head = std::string(key.name) + ": ";
        const auto indent = static_cast<std::size_t>(2 * m_depth);
        line(head + yaml::blockScalar(value, indent + 2, indent + head.size()));
    }
    template <class Texts> void named(const Key& key, const Texts& texts)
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
    if (!config.separator.empty() || traits().knows(v3_14))
        pair("separator", config.separator);
    if (regex.empty())
        line("regex: null"); // as Go's reader of expressions writes none
    else if (regex != defaultRelabelRegex || !traits().knows(v2_54))
        pair("regex", regex);
    if (config.modulus != 0)
        line("modulus: " + std::to_string(config.modulus));
    if (!config.targetLabel.empty())
        pair("target_label", config.targetLabel);
    if (!config.replacement.empty() || traits().knows(v3_14))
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
