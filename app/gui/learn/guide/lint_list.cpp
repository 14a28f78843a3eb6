#include "gui/learn/guide/lint_list.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/shown_text.h"
#include "gui/kit/widgets/wrap_label.h"

#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::app {

namespace {

constexpr std::size_t findingsMax = 4; ///< the rest are only counted

/// Formats a location such as "prometheus-1, rules.yml, line 4".
QString whereText(const lab::LintFinding& finding)
{
    const auto node = shownName(QString::fromStdString(finding.node));
    if (finding.file.empty())
        return LintList::tr("%1, flags").arg(node);
    const auto file = shownName(QString::fromStdString(finding.file).section(u'/', -1));
    return finding.line > 0 ? LintList::tr("%1, %2, line %3").arg(node, file).arg(finding.line)
                            : LintList::tr("%1, %2").arg(node, file);
}

} // namespace

LintList::LintList(QWidget* parent)
    : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 4);
    column->setSpacing(6);
    m_rows = new QWidget(this);
    m_column = new QVBoxLayout(m_rows);
    m_column->setContentsMargins(0, 0, 0, 0);
    m_column->setSpacing(6);
    m_note = new WrapLabel(this);
    m_note->setTextFormat(Qt::PlainText);
    m_note->setProperty("role", "muted");
    column->addWidget(m_rows);
    column->addWidget(m_note);
    hide();
}

void LintList::show(const lab::CheckView& check)
{
    m_wish = check.lintWish;
    m_found = check.findings;
    arrange();
}

void LintList::showDraft(const std::optional<std::vector<lab::LintFinding>>& findings)
{
    m_draft = findings;
    arrange();
}

void LintList::arrange()
{
    auto now = m_found;
    if (m_draft && m_wish) {
        now.clear();
        std::ranges::copy_if(*m_draft, std::back_inserter(now), [&](const lab::LintFinding& one) {
            return one.rule == lab::LintFinding::unreadable || m_wish->wants(one);
        });
    }
    const auto more = now.size() - std::min(now.size(), findingsMax);
    const bool isMended = now.empty() && !m_found.empty();
    m_note->setText(isMended ? tr("Your changes fix these problems. Reload or restart the nodes to use them.")
            : more > 0       ? tr("And %1 more.").arg(more)
                             : QString());
    m_note->setVisible(!m_note->text().isEmpty());
    now.resize(now.size() - more);
    if (now != m_shown) {
        m_shown = std::move(now);
        // Reuse the widgets of unchanged rows, because deleting a focused button would lose the focus.
        for (int i = m_column->count(); i > int(m_shown.size()); --i)
            delete m_column->itemAt(i - 1)->widget();
        for (int i = 0; i < int(m_shown.size()); ++i) {
            const auto& finding = m_shown[std::size_t(i)];
            auto* old = i < m_column->count() ? m_column->itemAt(i)->widget() : nullptr;
            const auto key = QString::fromStdString(finding.message + '\n') + whereText(finding);
            if (old && old->property("finding").toString() == key)
                continue;
            auto* fresh = row(finding);
            fresh->setProperty("finding", key);
            m_column->insertWidget(i, fresh);
            delete old;
        }
    }
    m_rows->setVisible(!m_shown.empty());
    setVisible(!m_shown.empty() || !m_note->isHidden());
}

QWidget* LintList::row(const lab::LintFinding& finding)
{
    auto* box = new QFrame(m_rows);
    box->setProperty("card", "soft");
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(10, 6, 10, 5);
    column->setSpacing(1);
    auto* text = new WrapLabel(box);
    text->setTextFormat(Qt::PlainText);
    text->setText(shownText(finding.message).remove(u'`'));
    column->addWidget(text);
    if (finding.node.empty())
        return box;
    auto* place = new QToolButton(box);
    place->setObjectName(QStringLiteral("findingPlace"));
    place->setProperty("kind", "link");
    const auto node = shownName(QString::fromStdString(finding.node));
    place->setText(finding.file.empty() ? tr("%1, flags").arg(node)
            : finding.line > 0          ? tr("%1, line %2").arg(node).arg(finding.line)
                                        : node);
    place->setFont(Theme::font(0.9));
    place->setAccessibleName(whereText(finding));
    place->setFocusPolicy(Qt::StrongFocus);
    place->setToolTip(tr("Show this place in the configuration: %1").arg(whereText(finding)));
    place->setAccessibleDescription(text->text());
    connect(place, &QToolButton::clicked, this,
        [this, node = QString::fromStdString(finding.node), file = QString::fromStdString(finding.file),
            line = finding.line] { Q_EMIT placeWanted(node, file, line); });
    column->addWidget(place, 0, Qt::AlignLeft);
    return box;
}

} // namespace halab::app
