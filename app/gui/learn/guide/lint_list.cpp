#include "gui/learn/guide/lint_list.h"

#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"

#include <QToolButton>
#include <QVBoxLayout>

#include <algorithm>
#include <iterator>
#include <utility>

namespace halab::app {

namespace {

/// Maximum number of lint findings listed. Further findings are only counted.
constexpr std::size_t listedFindingsMax = 4;

/// Formats a location such as "prometheus-1, rules.yml, line 4".
QString findingLocationText(const lab::LintFinding& finding)
{
    const auto node = sanitizeLabel(QString::fromStdString(finding.node));
    if (finding.file.empty())
        return LintList::tr("%1, flags").arg(node);
    const auto file = sanitizeLabel(QString::fromStdString(finding.file).section(u'/', -1));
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
    m_note = makePlainLabel({}, "muted", this);
    column->addWidget(m_rows);
    column->addWidget(m_note);
    hide();
}

void LintList::show(const lab::CheckView& check)
{
    m_findingFilter = check.lintFilter;
    m_checkFindings = check.findings;
    updateRows();
}

void LintList::showDraftFindings(const std::optional<std::vector<lab::LintFinding>>& findings)
{
    m_draftFindings = findings;
    updateRows();
}

void LintList::updateRows()
{
    auto findings = m_checkFindings;
    if (m_draftFindings && m_findingFilter) {
        findings.clear();
        std::ranges::copy_if(*m_draftFindings, std::back_inserter(findings), [&](const lab::LintFinding& finding) {
            return finding.rule == lab::LintFinding::unreadableRule || m_findingFilter->matches(finding);
        });
    }
    const auto hiddenCount = findings.size() - std::min(findings.size(), listedFindingsMax);
    const bool isFixedByDraft = findings.empty() && !m_checkFindings.empty();
    m_note->setText(isFixedByDraft ? tr("Your changes fix these problems. Reload or restart the nodes to use them.")
            : hiddenCount > 0      ? tr("And %1 more.").arg(hiddenCount)
                                   : QString());
    m_note->setVisible(!m_note->text().isEmpty());
    findings.resize(findings.size() - hiddenCount);
    if (findings != m_displayedFindings) {
        m_displayedFindings = std::move(findings);
        // Reuse the widgets of unchanged rows, because deleting a focused button would lose the focus.
        for (int i = m_column->count(); i > int(m_displayedFindings.size()); --i)
            delete m_column->itemAt(i - 1)->widget();
        for (int i = 0; i < int(m_displayedFindings.size()); ++i) {
            const auto& finding = m_displayedFindings[std::size_t(i)];
            auto* oldRow = i < m_column->count() ? m_column->itemAt(i)->widget() : nullptr;
            const auto key = QString::fromStdString(finding.message + '\n') + findingLocationText(finding);
            if (oldRow && oldRow->property("finding").toString() == key)
                continue;
            auto* newRow = makeRow(finding);
            newRow->setProperty("finding", key);
            m_column->insertWidget(i, newRow);
            delete oldRow;
        }
    }
    m_rows->setVisible(!m_displayedFindings.empty());
    setVisible(!m_displayedFindings.empty() || !m_note->isHidden());
}

QWidget* LintList::makeRow(const lab::LintFinding& finding)
{
    auto* box = makeCardBox(m_rows, "soft");
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(10, 6, 10, 5);
    column->setSpacing(1);
    auto* text = makePlainLabel(sanitizeText(finding.message).remove(u'`'), "", box);
    column->addWidget(text);
    if (finding.node.empty())
        return box;
    auto* locationLink = new QToolButton(box);
    locationLink->setObjectName(QStringLiteral("findingPlace"));
    locationLink->setProperty("kind", "link");
    const auto node = sanitizeLabel(QString::fromStdString(finding.node));
    locationLink->setText(finding.file.empty() ? tr("%1, flags").arg(node)
            : finding.line > 0                 ? tr("%1, line %2").arg(node).arg(finding.line)
                                               : node);
    locationLink->setFont(Theme::font(0.9));
    locationLink->setAccessibleName(findingLocationText(finding));
    locationLink->setFocusPolicy(Qt::StrongFocus);
    locationLink->setToolTip(tr("Show this place in the configuration: %1").arg(findingLocationText(finding)));
    locationLink->setAccessibleDescription(text->text());
    connect(locationLink, &QToolButton::clicked, this,
        [this, node = QString::fromStdString(finding.node), file = QString::fromStdString(finding.file),
            line = finding.line] { Q_EMIT configLocationRequested(node, file, line); });
    column->addWidget(locationLink, 0, Qt::AlignLeft);
    return box;
}

} // namespace halab::app
