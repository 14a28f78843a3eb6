#include "gui/operate/export/export_overview.h"

#include "base/i18n.h"
#include "base/text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/operate/export/export_summary_view.h"
#include "gui/operate/export/missing_value_list.h"
#include "gui/operate/export/runbook_widgets.h"
#include "gui/operate/export/verification_list.h"

#include <QPushButton>

namespace halab::app {

namespace {

/// Appends the buttons below `layout` to `out`, from top to bottom.
void collectOverviewButtons(const QLayout& layout, QList<QWidget*>& out)
{
    for (int i = 0; i < layout.count(); ++i) {
        QWidget* widget = layout.itemAt(i)->widget();
        if (qobject_cast<QAbstractButton*>(widget) != nullptr)
            out << widget;
        else if (const QLayout* inner = widget != nullptr ? widget->layout() : layout.itemAt(i)->layout())
            collectOverviewButtons(*inner, out);
    }
}

} // namespace

ExportOverview::ExportOverview(QWidget* parent)
    : QScrollArea(parent)
{
    setObjectName(QStringLiteral("exportOverview"));
    setAccessibleName(tr("Overview of the export"));
    setWidgetResizable(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    auto* panel = new QFrame(this);
    panel->setObjectName(QStringLiteral("guidePanel"));
    auto* column = new QVBoxLayout(panel);
    column->setContentsMargins(0, 0, 0, 12);
    column->setSpacing(0);
    column->addWidget(m_summary = new ExportSummaryView(panel));
    const auto addSection = [&](const QString& title) {
        auto* section = new QWidget(panel);
        QVBoxLayout* rows = makeRunbookColumn(section);
        rows->setContentsMargins(18, 0, 14, 10);
        rows->addWidget(makeHairline(section));
        rows->addSpacing(4);
        auto* heading = makePlainLabel(title, "title", section);
        rows->addWidget(heading);
        column->addWidget(section);
        return section;
    };
    m_valuesSection = addSection({});
    m_valuesTitle = m_valuesSection->findChild<WrapLabel*>();
    m_valuesSection->layout()->addWidget(m_values = new MissingValueList(m_valuesSection));
    m_secretsHint =
        makePlainLabel(tr("After saving, run these commands in the folder, with your secret in place of VALUE."),
            "muted", m_valuesSection);
    m_valuesSection->layout()->addWidget(m_secretsHint);
    m_installSection = addSection(tr("Install"));
    m_installSection->layout()->addWidget(m_folderLabel = makeSelectableLabel({}, m_installSection));
    m_folderLabel->setObjectName(QStringLiteral("exportFolder"));
    m_installSection->layout()->addWidget(m_prerequisites = makeRunbookLabel({}, m_installSection));
    m_prerequisites->setProperty("role", "muted");
    m_installSection->layout()->addWidget(m_installation = new VerificationList(m_installSection));
    m_verifySection = addSection(tr("Verify, one step at a time"));
    m_verifySection->layout()->addWidget(m_verification = new VerificationList(m_verifySection));
    column->addStretch(1);
    setWidget(panel);
    setSavedFolder({});
}

void ExportOverview::setExport(const exports::ExportResult& exported)
{
    const exports::Runbook& runbook = exported.runbook;
    m_valuesTitle->setText(
        sanitizeLine(I18n::tr("Fill in %n value|Fill in %n values", nullptr, int(exported.missingValues.size()))));
    m_values->setValues(exported.missingValues);
    m_secretsHint->setVisible(m_values->hasCommands());
    m_prerequisites->setText(runbookText("• " + joined(runbook.prerequisites, "\n• ")));
    m_prerequisites->setVisible(!runbook.prerequisites.empty());
    m_installation->setSteps(exported, runbook.installation);
    m_verification->setSteps(exported, runbook.verification);
    m_valuesSection->setVisible(!exported.missingValues.empty());
    m_installSection->setVisible(!runbook.installation.empty());
    m_verifySection->setVisible(!runbook.verification.empty());
    updateTabOrder();
}

void ExportOverview::setSavedFolder(const QString& folder)
{
    m_folderLabel->setText(folder.isEmpty()
            ? tr("Save the files, and run the commands in their folder. You need:")
            : tr("Run the commands in %1. You need:").arg(addBreakHints(sanitizeLine(folder))));
}

/// Qt would put the buttons of a replaced row at the end of the window's order.
void ExportOverview::updateTabOrder()
{
    QList<QWidget*> stops{this};
    collectOverviewButtons(*widget()->layout(), stops);
    for (qsizetype i = 1; i < stops.size(); ++i)
        setTabOrder(stops[i - 1], stops[i]);
}

} // namespace halab::app
