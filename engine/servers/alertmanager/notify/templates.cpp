#include "alertmanager/notify/templates.h"

#include "alertmanager/template/default/email.tmpl.h"
#include "alertmanager/template/default/later.tmpl.h"
#include "alertmanager/template/default/messages.tmpl.h"
#include "alertmanager/template/functions.h"
#include "base/text.h"
#include "gotemplate/html/escape.h"
#include "host/glob_pattern.h"

#include <cassert>
#include <map>

namespace halab::alertmanager {

namespace template_loading {

using gotemplate::TemplateSet;
using SetPtr = std::shared_ptr<const TemplateSet>;

/// What all generations stand on. The default templates have no name of a file, there as here.
const SetPtr& defaultSet(const Traits& traits)
{
    const auto make = [](std::string_view vocabulary) {
        const auto functions = notificationFunctions(newestRelease(), {});
        auto made = std::make_shared<TemplateSet>();
        for (const auto text : {embedded::alertmanager_template_default_messages_tmpl,
                 embedded::alertmanager_template_default_later_tmpl, embedded::alertmanager_template_default_email_tmpl,
                 vocabulary}) {
            [[maybe_unused]] const auto parsed = made->parse("", text, functions);
            assert(parsed);
        }
        return SetPtr(made);
    };
    // Which scheme the e-mail's vocabulary has is all that ever changed in these texts.
    static const SetPtr first = make(R"({{ define "__email_vocabulary" }}http://schema.org{{ end }})");
    static const SetPtr later = make(R"({{ define "__email_vocabulary" }}https://schema.org{{ end }})");
    return traits.usesHttpsEmailSchema ? later : first;
}

/// An error about a function of a later release says which one knows it.
Status parseInto(TemplateSet& set, const std::string& name, std::string_view text,
    const gotemplate::FunctionMap& functions, const Traits& traits)
{
    auto parsed = set.parse(name, text, functions);
    if (!parsed)
        parsed.error().message += laterFunctionHint(parsed.error().message, traits);
    return parsed;
}

class LoadedTemplates : public Templates {
public:
    LoadedTemplates(SetPtr set, const TemplateParts& parts)
        : m_set(std::move(set)), m_traits(parts.traits), m_functions(notificationFunctions(parts.traits, parts.now))
    {
    }

    const Traits& traits() const override { return m_traits; }
    Result<std::string> text(std::string_view text, const gotemplate::Value& data) const override
    {
        return render(m_texts, text, data, &LoadedTemplates::parse);
    }
    Result<std::string> routeLabel(
        std::string_view text, const gotemplate::Value& data, const RouteLabel& other) const override
    {
        return render(m_texts, text, data, &LoadedTemplates::parse, other);
    }
    Result<std::string> html(std::string_view text, const gotemplate::Value& data) const override
    {
        return render(m_pages, text, data, &LoadedTemplates::parseHtml);
    }

private:
    using Cache = std::map<std::string, SetPtr, std::less<>>;
    /// Texts come from the configuration: they are few, and the same for each notification.
    static constexpr std::size_t cacheMax = 1'000;

    Result<std::string> render(Cache& cache, std::string_view text, const gotemplate::Value& data,
        Result<SetPtr> (LoadedTemplates::*parse)(std::string_view) const, const RouteLabel& other = {}) const
    {
        if (text.empty())
            return std::string();
        const auto known = cache.find(text);
        const auto parsed = known != cache.end() ? Result<SetPtr>(known->second) : (this->*parse)(text);
        HALAB_TRY(parsed);
        if (known == cache.end()) {
            if (cache.size() >= cacheMax)
                cache.clear();
            cache.emplace(text, *parsed);
        }
        if (!m_traits.hasRouteLabels)
            return (*parsed)->execute(data, m_functions, words());
        return (*parsed)->execute(data, withRouteLabels(data, other), words());
    }

    gotemplate::FunctionMap withRouteLabels(const gotemplate::Value& data, const RouteLabel& other) const
    {
        auto functions = m_functions;
        functions.at("routeLabels").call = [&](const gotemplate::ValueList& arguments) -> Result<gotemplate::Value> {
            const auto& name = *arguments.front().as<std::string>();
            if (other)
                return other(name).transform([](std::string value) { return gotemplate::Value(std::move(value)); });
            const auto* labels = data.field("RouteLabels");
            const bool isThere = labels != nullptr && labels->mapping()->entries.contains(name);
            return isThere ? labels->mapping()->entries.at(name) : gotemplate::Value("");
        };
        return functions;
    }

    gotemplate::ExecuteOptions words() const
    {
        return {.goRelease = m_traits.isAtLeast(v0_33) ? 26 : m_traits.isAtLeast(v0_28) ? 24 : 19};
    }

    Result<SetPtr> parse(std::string_view text) const
    {
        auto made = std::make_shared<TemplateSet>(m_set);
        HALAB_TRY(parseInto(*made, "", text, m_functions, m_traits));
        return SetPtr(made);
    }
    Result<SetPtr> parseHtml(std::string_view text) const
    {
        auto made = parse(text);
        HALAB_TRY(made);
        return gotemplate::html::escape(std::move(*made));
    }

    SetPtr m_set;
    const Traits& m_traits;
    gotemplate::FunctionMap m_functions;
    mutable Cache m_texts;
    mutable Cache m_pages; ///< as HTML
};

std::string inFolder(const std::string& folder, const std::string& path)
{
    return path.starts_with('/') || folder.empty() ? path : folder + (folder.ends_with('/') ? "" : "/") + path;
}

} // namespace template_loading

std::shared_ptr<const Templates> Templates::defaults(const TemplateParts& parts)
{
    using namespace template_loading;
    return std::make_shared<LoadedTemplates>(defaultSet(parts.traits), parts);
}

Result<std::shared_ptr<const Templates>> Templates::load(Disk& disk, const std::vector<std::string>& globs,
    const std::string& configFolder, const TemplateParts& parts)
{
    using namespace template_loading;
    const auto functions = notificationFunctions(parts.traits, {});
    auto set = std::make_shared<TemplateSet>(defaultSet(parts.traits));
    for (const auto& pattern : globs) {
        HALAB_TRY(checkGlobPattern(pattern));
        for (const auto& path : glob(disk, inFolder(configFolder, pattern))) {
            const auto bytes = disk.read(path);
            HALAB_TRY(bytes);
            HALAB_TRY(parseInto(*set, std::string(fileNameOf(path)), *bytes, functions, parts.traits));
        }
    }
    return std::make_shared<const LoadedTemplates>(std::move(set), parts);
}

Status Templates::check(const std::string& name, const std::string& text, const Traits& traits)
{
    using namespace template_loading;
    TemplateSet set(defaultSet(traits));
    return parseInto(set, name, text, notificationFunctions(traits, {}), traits);
}

} // namespace halab::alertmanager
