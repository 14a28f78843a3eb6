#include "gui/shell/clusters/design_bars.h"

#include "common/plain_text.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/operate/cluster/design_menu.h"
#include "gui/operate/cluster/kind_label.h"

#include <QHBoxLayout>
#include <QToolButton>

namespace halab::app {

DesignCommandBar::DesignCommandBar(QWidget* parent)
    : QWidget(parent)
    , m_undo(makeLabelledButton(this, "undo", undoLabel({}), {}))
    , m_redo(makeLabelledButton(this, "redo", redoLabel({}), {}))
    , m_fire(makeLabelledButton(
          this, "fireAlert", tr("Fire an alert"), tr("Make the Prometheus servers send an alert (Ctrl+Shift+F)")))
    , m_save(makeLabelledButton(this, "saveCluster", tr("Save"), tr("Save the design to a folder (Ctrl+S)")))
    , m_export(makeLabelledButton(
          this, "exportCluster", tr("Export…"), tr("Write the files for real servers (Ctrl+Shift+S)")))
{
    m_fire->setCheckable(true);
    m_export->setProperty("kind", "primary");
    for (auto* button : {m_undo, m_redo, m_save})
        button->setProperty("kind", "plain");
    const auto applyTheme = [this] {
        const QPixmap arrow = symbolPixmap(Symbol::Undo, Theme::instance().colors().text, 2 * Theme::letter());
        m_undo->setIcon(arrow);
        m_redo->setIcon(arrow.transformed(QTransform::fromScale(-1, 1)));
    };
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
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

} // namespace halab::app
