#include "gui/inspector/configuration/flag_list.h"

#include "cluster/nodes/kinds.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/layout_flush.h"
#include "gui/kit/widgets/text/elided_label.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QResizeEvent>
#include <QScrollArea>

#include <algorithm>

namespace halab::app {

namespace {

/// Scrolls all enclosing scroll areas (the list and the page) to make `widget` visible.
void scrollIntoView(QWidget* widget)
{
    flushLayoutRequests(); // A widget that was just added has no geometry yet.
    for (auto* ancestor = widget->parentWidget(); ancestor; ancestor = ancestor->parentWidget())
        if (auto* area = qobject_cast<QScrollArea*>(ancestor))
            area->ensureWidgetVisible(widget, 0, 0);
}

} // namespace

FlagList::FlagList(QWidget* parent)
    : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 6, 16, 2);
    column->setSpacing(6);
    auto* header = new QHBoxLayout;
    header->setSpacing(8);
    auto* restartHint = new ElidedLabel(this);
    restartHint->setText(tr("Flags are read at startup"));
    restartHint->setToolTip(tr("The node reads its flags only when it starts"));
    restartHint->setProperty("role", "muted");
    restartHint->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    header->addWidget(restartHint, 1);
    m_addButton = new QPushButton(tr("Flag"), this);
    m_addButton->setObjectName(QStringLiteral("addFlag"));
    m_addButton->setAccessibleName(tr("Add a flag"));
    header->addWidget(m_addButton);
    column->addLayout(header);
    m_rowContainer = new QWidget;
    m_rowLayout = new QVBoxLayout(m_rowContainer);
    m_rowLayout->setContentsMargins(0, 0, 4, 0);
    m_rowLayout->setSpacing(6);
    m_rowLayout->addStretch(1);
    m_scrollArea = new QScrollArea(this);
    m_scrollArea->setWidgetResizable(true);
    m_scrollArea->setFrameShape(QFrame::NoFrame);
    m_scrollArea->setFocusPolicy(Qt::NoFocus);
    m_scrollArea->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_scrollArea->setWidget(m_rowContainer);
    column->addWidget(m_scrollArea, 1);
    connect(m_addButton, &QPushButton::clicked, this, [this] {
        auto* row = addRow({});
        updateLayout();
        row->nameField()->setFocus(Qt::OtherFocusReason);
        scrollIntoView(row);
    });
    const auto applyTheme = [this] {
        m_addButton->setIcon(symbolIcon(Symbol::Plus, Theme::instance().colors().text));
        updateLayout();
    };
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
}

void FlagList::resetForNode(lab::NodeKind kind, bool showsUnsetFlags)
{
    m_knownFlags.clear();
    for (const auto& flag : lab::kindOf(kind).flags())
        m_knownFlags.insert(QString::fromStdString(flag.name),
            {QString::fromStdString(flag.defaultValue), QString::fromStdString(flag.description)});
    m_showsUnsetFlags = showsUnsetFlags;
    rebuild({});
}

FlagRow* FlagList::addRow(const FlagText& flag)
{
    auto* row = new FlagRow(flag, m_knownFlags.keys(), m_rowContainer);
    row->showInfo(m_knownFlags.value(flag.name));
    m_rowLayout->insertWidget(int(m_rows.size()), row);
    row->setVisible(true); // The layout would show it only later, and a hidden row cannot be scrolled into view.
    m_rows << row;
    connect(row, &FlagRow::edited, this, [this, row] {
        Q_EMIT edited();
        updateLayout(); // The row may now have a note.
        scrollIntoView(row);
    });
    connect(row, &FlagRow::removeRequested, this, [this, row] {
        const auto name = row->flag().name;
        const auto isSame = [&](const FlagRow* candidate) { return candidate->flag().name == name; };
        if (m_showsUnsetFlags && std::ranges::count_if(m_rows, isSame) == 1)
            return row->valueField()->clear(); // Every known flag keeps a row.
        m_rows.removeOne(row);
        row->hide();
        row->deleteLater();
        m_addButton->setFocus(Qt::OtherFocusReason);
        updateLayout();
        Q_EMIT edited();
    });
    return row;
}

void FlagList::rebuild(const QList<FlagText>& flags)
{
    qDeleteAll(m_rows);
    m_rows.clear();
    for (const auto& flag : flags) {
        addRow(flag);
        m_rows.last()->setExplicit(true);
    }
    if (m_showsUnsetFlags)
        for (const auto& name : m_knownFlags.keys())
            if (std::ranges::none_of(flags, [&](const FlagText& flag) { return flag.name == name; }))
                addRow({name, {}});
    updateLayout();
}

QList<FlagText> FlagList::flags() const
{
    QList<FlagText> flags;
    for (const auto* row : m_rows)
        if (row->isSet())
            flags << row->flag();
    return flags;
}

void FlagList::scrollToFlag(const QString& name)
{
    const auto row =
        std::ranges::find_if(m_rows, [&](const FlagRow* candidate) { return candidate->flag().name == name; });
    if (row != m_rows.end())
        scrollIntoView(*row);
}

void FlagList::showDraft(const NodeConfigDraft& draft)
{
    if (flags() != draft.flags())
        rebuild(draft.flags());
    QMap<QString, QStringList> originalValues;
    for (const auto& flag : draft.originalFlags())
        originalValues[flag.name] << flag.value;
    m_changedCount = 0;
    for (auto* row : m_rows) {
        const auto [name, value, error] = row->flag();
        const auto originalValue = originalValues[name].isEmpty() ? QString() : originalValues[name].takeFirst();
        const bool differs = value != originalValue;
        m_changedCount += differs ? 1 : 0;
        const bool hasNote = differs && error.isEmpty();
        // Students would look for --like in the manuals of the real programs.
        const auto explanation = name == u"like" ? tr("release that HA Lab imitates") : QString();
        row->setNote(!hasNote ? explanation : originalValue.isEmpty() ? tr("new") : tr("was %1").arg(originalValue));
    }
    for (const auto& removedValues : originalValues)
        m_changedCount += int(removedValues.size());
}

void FlagList::updateLayout()
{
    int rowHeightMax = 0;
    for (auto* row : m_rows) {
        row->layoutForWidth(width() - 36);
        row->layout()->activate();
        rowHeightMax = std::max(rowHeightMax, row->sizeHint().height() + m_rowLayout->spacing());
    }
    m_scrollArea->setMinimumHeight(rowHeightMax); // Require only one row, so that the buttons below stay visible.
}

void FlagList::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    if (event->oldSize().width() != event->size().width())
        updateLayout();
}

} // namespace halab::app
