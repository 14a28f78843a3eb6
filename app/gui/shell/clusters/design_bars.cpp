#include "gui/shell/clusters/design_bars.h"

#include "common/plain_text.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/wrap_label.h"
#include "gui/operate/cluster/design_menu.h"

#include <QHBoxLayout>
#include <QToolButton>

namespace halab::app {

namespace {

QToolButton* makeBarButton(QWidget* bar, const char* name, const QString& text, const QString& toolTip)
{
    auto* button = new QToolButton(bar);
    button->setObjectName(QString::fromLatin1(name));
    button->setText(sanitizeLabel(text));
    button->setToolTip(sanitizeLine(toolTip));
    button->setFocusPolicy(Qt::StrongFocus);
    return button;
}

} // namespace

DesignCommandBar::DesignCommandBar(QWidget* parent)
    : QWidget(parent)
    , m_undo(makeBarButton(this, "undo", undoLabel({}), {}))
    , m_redo(makeBarButton(this, "redo", redoLabel({}), {}))
    , m_fire(makeBarButton(
          this, "fireAlert", tr("Fire an alert"), tr("Make the Prometheus servers send an alert (Ctrl+Shift+F)")))
    , m_save(makeBarButton(this, "saveCluster", tr("Save"), tr("Save the design to a folder (Ctrl+S)")))
    , m_export(
          makeBarButton(this, "exportCluster", tr("Export…"), tr("Write the files for real servers (Ctrl+Shift+S)")))
{
    m_fire->setCheckable(true);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(6);
    for (auto* widget : std::initializer_list<QWidget*>{m_undo, m_redo, m_fire, m_save, m_export})
        row->addWidget(widget);
    connect(m_undo, &QToolButton::clicked, this, [this] { Q_EMIT historyStepRequested(-1); });
    connect(m_redo, &QToolButton::clicked, this, [this] { Q_EMIT historyStepRequested(1); });
    connect(m_save, &QToolButton::clicked, this, &DesignCommandBar::saveRequested);
    connect(m_export, &QToolButton::clicked, this, &DesignCommandBar::exportRequested);
}

void DesignCommandBar::setHistory(const QString& undoName, const QString& redoName)
{
    for (const auto& [button, label] : {std::pair{m_undo, undoLabel(undoName)}, {m_redo, redoLabel(redoName)}}) {
        button->setAccessibleName(label);
        button->setToolTip(sanitizeLine(label));
    }
    m_undo->setEnabled(!undoName.isEmpty());
    m_redo->setEnabled(!redoName.isEmpty());
}

void DesignCommandBar::setRoom(int width)
{
    for (auto* button : {m_save, m_undo, m_export, m_fire, m_redo}) {
        width -= button->sizeHint().width() + layout()->spacing();
        button->setVisible(width >= 0);
    }
}

VerdictBar::VerdictBar(QWidget* parent)
    : QFrame(parent)
    , m_text(new WrapLabel(this))
    , m_weakSpots(makeBarButton(
          this, "weakSpots", tr("Weak spots"), tr("Mark each part whose failure loses or delays an alert")))
{
    setObjectName(QStringLiteral("canvasBar"));
    m_text->setObjectName(QStringLiteral("verdict"));
    m_weakSpots->setCheckable(true);
    m_weakSpots->setProperty("kind", "toggle");
    auto* drill = makeBarButton(
        this, "drill", tr("Drill…"), tr("Try each failure, and find the one that loses an alert (Ctrl+D)"));
    auto* details = makeBarButton(this, "verdictDetails", tr("Findings"), tr("Show the findings beside the picture"));
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(14, 4, 12, 6);
    row->setSpacing(6);
    row->addWidget(m_text, 1);
    for (auto* button : {details, m_weakSpots, drill})
        row->addWidget(button);
    connect(m_weakSpots, &QToolButton::toggled, this, &VerdictBar::updateText);
    connect(m_weakSpots, &QToolButton::clicked, this, [this](bool isOn) {
        if (isOn)
            Q_EMIT detailsRequested();
    });
    connect(drill, &QToolButton::clicked, this, &VerdictBar::drillRequested);
    connect(details, &QToolButton::clicked, this, &VerdictBar::detailsRequested);
}

void VerdictBar::setFindingCounts(int errors, int warnings)
{
    m_errors = errors;
    m_warnings = warnings;
    updateText();
}

void VerdictBar::setSearchVerdict(const QString& text, const char* role)
{
    m_searchVerdict = text;
    m_searchRole = QString::fromLatin1(role);
    updateText();
}

void VerdictBar::updateText()
{
    const bool isSearching = m_weakSpots->isChecked();
    const QString counts =
        m_errors < 0 ? tr("Not checked yet.") : tr("Errors: %1. Warnings: %2.").arg(m_errors).arg(m_warnings);
    m_text->setText(isSearching ? m_searchVerdict : counts + u' ' + tr("“Weak spots” tries each failure."));
    setLook(m_text, "role",
        isSearching        ? m_searchRole
            : m_errors > 0 ? QStringLiteral("error")
                           : QStringLiteral("muted"));
}

} // namespace halab::app
