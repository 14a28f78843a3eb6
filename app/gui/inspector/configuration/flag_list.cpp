#include "gui/inspector/configuration/flag_list.h"

#include "cluster/nodes/kinds.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/elided_label.h"
#include "gui/kit/widgets/settled_layout.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QPushButton>
#include <QResizeEvent>
#include <QScrollArea>

#include <algorithm>

namespace halab::app {

namespace {

/// Scrolls all enclosing scroll areas (the list and the page) to make `widget` visible.
void bringIntoSight(QWidget* widget)
{
    settleLayouts(); // A widget that was just added has no geometry yet.
    for (auto* above = widget->parentWidget(); above; above = above->parentWidget())
        if (auto* area = qobject_cast<QScrollArea*>(above))
            area->ensureWidgetVisible(widget, 0, 0);
}

} // namespace

FlagList::FlagList(QWidget* parent)
    : QWidget(parent)
{
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(16, 6, 16, 2);
    column->setSpacing(6);
    auto* head = new QHBoxLayout;
    head->setSpacing(8);
    auto* when = new ElidedLabel(this);
    when->setText(tr("changes need a restart"));
    when->setToolTip(tr("The node reads its flags only when it starts"));
    when->setProperty("role", "muted");
    when->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    head->addWidget(when, 1);
    m_add = new QPushButton(tr("Flag"), this);
    m_add->setObjectName(QStringLiteral("addFlag"));
    m_add->setAccessibleName(tr("Add a flag"));
    head->addWidget(m_add);
    column->addLayout(head);
    m_inside = new QWidget;
    m_column = new QVBoxLayout(m_inside);
    m_column->setContentsMargins(0, 0, 4, 0);
    m_column->setSpacing(6);
    m_column->addStretch(1);
    m_area = new QScrollArea(this);
    m_area->setWidgetResizable(true);
    m_area->setFrameShape(QFrame::NoFrame);
    m_area->setFocusPolicy(Qt::NoFocus);
    m_area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_area->setWidget(m_inside);
    column->addWidget(m_area, 1);
    connect(m_add, &QPushButton::clicked, this, [this] {
        auto* row = addRow({});
        arrange();
        row->nameField()->setFocus(Qt::OtherFocusReason);
        bringIntoSight(row);
    });
    const auto applyTheme = [this] {
        m_add->setIcon(symbolIcon(Symbol::Plus, Theme::instance().colors().text));
        arrange();
    };
    connect(&Theme::instance(), &Theme::changed, this, applyTheme);
    applyTheme();
}

void FlagList::begin(lab::NodeKind kind, bool isAll)
{
    m_known.clear();
    for (const auto& flag : lab::kindOf(kind).flags())
        m_known.insert(QString::fromStdString(flag.name),
            {QString::fromStdString(flag.value), QString::fromStdString(flag.about)});
    m_isAll = isAll;
    rebuild({});
}

FlagRow* FlagList::addRow(const FlagText& flag)
{
    auto* row = new FlagRow(flag, m_known.keys(), m_inside);
    row->show(m_known.value(flag.name));
    m_column->insertWidget(int(m_rows.size()), row);
    row->setVisible(true); // The layout would show it only later, and a hidden row cannot be scrolled into view.
    m_rows << row;
    connect(row, &FlagRow::edited, this, [this, row] {
        Q_EMIT edited();
        arrange(); // The row may now have a note.
        bringIntoSight(row);
    });
    connect(row, &FlagRow::entered, this, &FlagList::startWanted);
    connect(row, &FlagRow::removed, this, [this, row] {
        const auto name = row->flag().name;
        const auto isSame = [&](const FlagRow* one) { return one->flag().name == name; };
        if (m_isAll && std::count_if(m_rows.begin(), m_rows.end(), isSame) == 1)
            return row->valueField()->clear(); // Every known flag keeps a row.
        m_rows.removeOne(row);
        row->hide();
        row->deleteLater();
        m_add->setFocus(Qt::OtherFocusReason);
        arrange();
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
        m_rows.last()->setGiven(true);
    }
    if (m_isAll)
        for (const auto& name : m_known.keys())
            if (std::none_of(flags.begin(), flags.end(), [&](const FlagText& flag) { return flag.name == name; }))
                addRow({name, {}});
    arrange();
}

QList<FlagText> FlagList::flags() const
{
    QList<FlagText> flags;
    for (const auto* row : m_rows)
        if (row->isGiven())
            flags << row->flag();
    return flags;
}

void FlagList::goTo(const QString& name)
{
    const auto row = std::ranges::find_if(m_rows, [&](const FlagRow* one) { return one->flag().name == name; });
    if (row != m_rows.end())
        bringIntoSight(*row);
}

void FlagList::show(const Draft& draft)
{
    if (flags() != draft.flags())
        rebuild(draft.flags());
    QMap<QString, QStringList> given;
    for (const auto& flag : draft.givenFlags())
        given[flag.name] << flag.value;
    m_changed = 0;
    for (auto* row : m_rows) {
        const auto [name, value, refusal] = row->flag();
        const auto was = given[name].isEmpty() ? QString() : given[name].takeFirst();
        const bool differs = value != was;
        m_changed += differs ? 1 : 0;
        const bool hasNote = differs && refusal.isEmpty();
        row->setNote(!hasNote ? QString() : was.isEmpty() ? tr("new") : tr("was %1").arg(was));
    }
    for (const auto& left : given)
        m_changed += int(left.size());
}

void FlagList::arrange()
{
    int highest = 0;
    for (auto* row : m_rows) {
        row->arrange(width() - 36);
        row->layout()->activate();
        highest = std::max(highest, row->sizeHint().height() + m_column->spacing());
    }
    m_area->setMinimumHeight(highest); // Require only one row, so that the buttons below stay visible.
}

void FlagList::resizeEvent(QResizeEvent* event)
{
    QWidget::resizeEvent(event);
    if (event->oldSize().width() != event->size().width())
        arrange();
}

} // namespace halab::app
