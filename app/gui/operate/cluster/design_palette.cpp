#include "gui/operate/cluster/design_palette.h"

#include "cluster/nodes/kinds.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/controls/button_menu.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/operate/cluster/design_menu.h"
#include "gui/operate/cluster/node_tile.h"

#include <QGridLayout>
#include <QLabel>
#include <QMenu>
#include <QUndoStack>

#include <algorithm>

namespace halab::app {

DesignPalette::DesignPalette(QWidget* parent)
    : QWidget(parent)
    , m_grid(new QGridLayout)
{
    auto* heading = new QLabel(tr("Add"), this);
    heading->setProperty("role", "section");
    using enum lab::NodeKind;
    for (const auto kind : {Prometheus, Alertmanager, Receiver, Target, Store}) {
        auto* tile = new NodeTile(kind, this);
        connect(tile, &NodeTile::addRequested, this, [this](lab::NodeKind added, const std::string& machine) {
            Q_EMIT editRequested(
                {.verb = lab::DesignEdit::addNode, .name = std::string(lab::kindOf(added).keyword), .to = machine});
        });
        m_tiles << tile;
    }
    addPlaceTiles();
    m_grid->setSpacing(6);
    for (int i = 0; i < m_tiles.size(); ++i) {
        m_tiles[i]->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // equal widths
        m_grid->addWidget(m_tiles[i], i / 2, i % 2);
    }
    m_undo = makeButton("undo", undoLabel({}));
    m_undo->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred); // a long name is elided
    m_redo = makeButton("redo", redoLabel({}));
    connect(m_undo, &QToolButton::clicked, this, [this] { Q_EMIT historyStepRequested(-1); });
    connect(m_redo, &QToolButton::clicked, this, [this] { Q_EMIT historyStepRequested(1); });
    auto* historyRow = new QHBoxLayout;
    historyRow->addWidget(m_undo, 1);
    historyRow->addWidget(m_redo);
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(12, 10, 12, 10);
    column->setSpacing(6);
    column->addWidget(heading);
    column->addLayout(m_grid);
    column->addSpacing(4);
    column->addLayout(historyRow);
}

QToolButton* DesignPalette::makeButton(const char* name, const QString& text)
{
    auto* button = new QToolButton(this);
    button->setObjectName(QString::fromLatin1(name));
    button->setText(sanitizeLabel(text));
    button->setFocusPolicy(Qt::StrongFocus);
    return button;
}

void DesignPalette::addPlaceTiles()
{
    auto *machine = makeButton("add:machine", tr("Machine")), *zone = makeButton("add:zone", tr("Zone"));
    machine->setAccessibleName(tr("Add a machine"));
    zone->setAccessibleName(tr("Add a zone"));
    connect(
        machine, &QToolButton::clicked, this, [this] { Q_EMIT editRequested({.verb = lab::DesignEdit::addMachine}); });
    connect(zone, &QToolButton::clicked, this, [this] { Q_EMIT editRequested({.verb = lab::DesignEdit::addZone}); });
    auto* more = makeButton("design", tr("Arrange…"));
    more->setToolTip(tr("Rename the cluster, or move, rename and remove its machines and zones."));
    auto* menu = new QMenu(more);
    attachPopupMenu(*more, menu);
    connect(menu, &QMenu::aboutToShow, this, [this, menu] {
        qDeleteAll(menu->findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
        menu->clear();
        if (m_snapshot)
            fillDesignMenu(*menu, *m_snapshot, [this](const lab::DesignEdit& edit) { Q_EMIT editRequested(edit); });
    });
    m_tiles << machine << zone << more;
}

void DesignPalette::showHistory(const QUndoStack& history)
{
    const auto refresh = [this, &history] {
        m_undo->setAccessibleName(undoLabel(history.undoText()));
        elideUndoText();
        m_undo->setToolTip(undoLabel(history.undoText()));
        m_undo->setEnabled(history.canUndo());
        m_redo->setToolTip(redoLabel(history.redoText()));
        m_redo->setAccessibleName(redoLabel(history.redoText()));
        m_redo->setEnabled(history.canRedo());
    };
    connect(&history, &QUndoStack::undoTextChanged, this, refresh);
    connect(&history, &QUndoStack::redoTextChanged, this, refresh);
    refresh();
}

void DesignPalette::elideUndoText()
{
    const int padding = 2 * Theme::letter();
    m_undo->setText(sanitizeLabel(
        m_undo->fontMetrics().elidedText(m_undo->accessibleName(), Qt::ElideRight, m_undo->width() - padding)));
}

void DesignPalette::focusFirstTile() { m_tiles.front()->setFocus(Qt::ShortcutFocusReason); }

/// Arranges the tiles in as many columns as fit: four, two or one.
void DesignPalette::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    elideUndoText();
    int tileWidth = 1;
    for (const auto* tile : std::as_const(m_tiles))
        tileWidth = std::max(tileWidth, tile->fontMetrics().horizontalAdvance(tile->text()) + 3 * Theme::letter());
    const auto margins = layout()->contentsMargins();
    const int fitting = (width() - margins.left() - margins.right() + m_grid->spacing()) / tileWidth;
    const int columns = fitting >= 4 ? 4 : std::clamp(fitting, 1, 2);
    for (int i = 0; i < m_tiles.size(); ++i)
        m_grid->addWidget(m_tiles[i], i / columns, i % columns);
    for (int column = 0; column < 4; ++column)
        m_grid->setColumnStretch(column, column < columns ? 1 : 0);
}

} // namespace halab::app
