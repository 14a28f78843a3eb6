#include "common/glossary.h"

#include "base/words.h"
#include "base/yaml.h"
#include "resources/glossary.yaml.h"

#include <algorithm>
#include <map>
#include <string_view>

namespace halab::app {

namespace glossary_detail {

QString textOf(const yaml::Node& map, std::string_view key)
{
    const auto* value = map.find(key);
    return value ? QString::fromStdString(value->scalar) : QString();
}

Term termOf(const yaml::Node& languages, const std::string& language)
{
    const auto* english = languages.find("en");
    const auto* own = languages.find(language);
    const auto& map = own ? *own : english ? *english : languages;
    Term out{.name = textOf(map, "term"), .text = textOf(map, "text"), .english = {}, .forms = {}};
    out.forms << out.name;
    if (const auto* also = map.find("also"))
        for (const auto& form : also->items)
            out.forms << QString::fromStdString(form.scalar);
    if (const auto name = english ? textOf(*english, "term") : QString();
        name.compare(out.name, Qt::CaseInsensitive) != 0)
        out.english = name;
    return out;
}

bool isNamed(const Term& term, const QString& letters)
{
    const auto has = [&](const QString& name) { return name.contains(letters, Qt::CaseInsensitive); };
    return has(term.english) || std::ranges::any_of(term.forms, has);
}

} // namespace glossary_detail

const Glossary& Glossary::instance()
{
    static std::map<std::string, Glossary> all;
    return all.try_emplace(Words::language(), Words::language()).first->second;
}

Glossary::Glossary(const std::string& language)
{
    const auto file = yaml::load(embedded::resources_glossary_yaml, "glossary.yaml");
    const auto* terms = file ? file->find("terms") : nullptr;
    if (!terms)
        return;
    for (const auto& term : terms->items)
        m_terms << glossary_detail::termOf(term, language);
    std::ranges::sort(
        m_terms, [](const Term& a, const Term& b) { return QString::localeAwareCompare(a.name, b.name) < 0; });
    QStringList forms;
    for (int i = 0; i < int(m_terms.size()); ++i)
        for (const auto& form : m_terms[i].forms) {
            m_places.insert(form.toLower(), i);
            forms << QRegularExpression::escape(form);
        }
    // Longest first, so that "group wait" wins over "group".
    std::ranges::sort(forms, [](const QString& a, const QString& b) { return a.size() > b.size(); });
    m_forms = QRegularExpression(QStringLiteral("(?<![\\w.-])(?:%1)(?!\\w|-\\w)").arg(forms.join(u'|')),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::UseUnicodePropertiesOption);
}

QList<Term> Glossary::search(const QString& letters) const
{
    const auto wanted = letters.simplified();
    QList<Term> out, others;
    for (const auto& term : m_terms) {
        if (glossary_detail::isNamed(term, wanted))
            out << term;
        else if (term.text.contains(wanted, Qt::CaseInsensitive))
            others << term;
    }
    return out + others;
}

QList<Glossary::Use> Glossary::usesIn(const QString& text) const
{
    QList<Use> out;
    for (auto found = m_forms.globalMatch(text); found.hasNext();) {
        const auto use = found.next();
        out << Use{use.capturedStart(), use.capturedLength(), m_places.value(use.captured().toLower())};
    }
    return out;
}

} // namespace halab::app
