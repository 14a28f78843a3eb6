#include "common/glossary.h"

#include "base/i18n.h"
#include "base/yaml.h"
#include "base/yaml_access.h"
#include "resources/glossary.yaml.h"

#include <algorithm>
#include <map>
#include <string_view>

namespace halab::app {

namespace {

QString scalarField(const yaml::Node* map, std::string_view key)
{
    return QString::fromStdString(yaml::memberText(map, key));
}

GlossaryTerm parseGlossaryTerm(const yaml::Node& languages, const std::string& language)
{
    const auto* english = languages.find("en");
    const auto* translated = languages.find(language);
    const auto* map = translated ? translated : english ? english : &languages;
    GlossaryTerm out{
        .name = scalarField(map, "term"), .text = scalarField(map, "text"), .englishName = {}, .forms = {}};
    out.forms << out.name;
    for (const auto& form : yaml::itemsOf(map, "also"))
        out.forms << QString::fromStdString(form.scalar);
    if (const auto name = scalarField(english, "term"); name.compare(out.name, Qt::CaseInsensitive) != 0)
        out.englishName = name;
    return out;
}

bool termNameContains(const GlossaryTerm& term, const QString& query)
{
    const auto matches = [&](const QString& name) { return name.contains(query, Qt::CaseInsensitive); };
    return matches(term.englishName) || std::ranges::any_of(term.forms, matches);
}

} // namespace

const Glossary& Glossary::instance()
{
    static std::map<std::string, Glossary> cache;
    return cache.try_emplace(I18n::language(), I18n::language()).first->second;
}

Glossary::Glossary(const std::string& language)
{
    const auto file = yaml::load(embedded::resources_glossary_yaml, "glossary.yaml");
    if (!file)
        return;
    for (const auto& term : yaml::itemsOf(&*file, "terms"))
        m_terms << parseGlossaryTerm(term, language);
    std::ranges::sort(m_terms,
        [](const GlossaryTerm& a, const GlossaryTerm& b) { return QString::localeAwareCompare(a.name, b.name) < 0; });
    QStringList forms;
    for (int i = 0; i < int(m_terms.size()); ++i)
        for (const auto& form : m_terms[i].forms) {
            m_indexByForm.insert(form.toLower(), i);
            forms << QRegularExpression::escape(form);
        }
    // Longest first, so that "group wait" wins over "group".
    std::ranges::sort(forms, [](const QString& a, const QString& b) { return a.size() > b.size(); });
    m_formsPattern = QRegularExpression(QStringLiteral("(?<![\\w.-])(?:%1)(?!\\w|-\\w)").arg(forms.join(u'|')),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::UseUnicodePropertiesOption);
}

QList<GlossaryTerm> Glossary::search(const QString& query) const
{
    const auto needle = query.simplified();
    QList<GlossaryTerm> out, definitionMatches;
    for (const auto& term : m_terms) {
        if (termNameContains(term, needle))
            out << term;
        else if (term.text.contains(needle, Qt::CaseInsensitive))
            definitionMatches << term;
    }
    return out + definitionMatches;
}

QList<Glossary::Occurrence> Glossary::findOccurrences(const QString& text) const
{
    QList<Occurrence> out;
    for (auto found = m_formsPattern.globalMatch(text); found.hasNext();) {
        const auto match = found.next();
        out << Occurrence{
            match.capturedStart(), match.capturedLength(), m_indexByForm.value(match.captured().toLower())};
    }
    return out;
}

} // namespace halab::app
