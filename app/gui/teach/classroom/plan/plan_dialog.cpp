#include "gui/teach/classroom/plan/plan_dialog.h"

#include "classroom/messages.h"
#include "gui/kit/theme/shapes.h"
#include "gui/kit/theme/theme.h"
#include "gui/kit/widgets/check_box.h"
#include "gui/kit/widgets/controls/combo_box.h"
#include "gui/kit/widgets/controls/stepper.h"
#include "gui/kit/widgets/row_table.h"
#include "gui/kit/widgets/text/display_text.h"
#include "gui/kit/widgets/widget_factories.h"
#include "gui/teach/classroom/plan/plan_model.h"

#include <QDialogButtonBox>
#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QScrollArea>
#include <QTableView>
#include <QVBoxLayout>

#include <algorithm>

namespace halab::app {

namespace {

constexpr int breakMinutes = 15;

/// Fills `plan` from one day of a course track. Items that have already started stay, and `day` replaces the rest.
/// Skips duplicate exercises and redundant breaks.
void applyTrackDay(const QList<TrackInfo::Item>& day, DayPlan& plan)
{
    while (plan.hasNext())
        plan.remove(plan.next());
    for (const auto& item : day) {
        const bool shouldAdd = item.labId.isEmpty() ? plan.hasNext() && !plan.items().last().isBreak()
                                                    : !std::ranges::contains(plan.items(), item.labId, &PlanItem::lab);
        if (shouldAdd)
            plan.add({.lab = item.labId, .minutes = item.minutes});
    }
}

} // namespace

QTime parseTimeOfDay(const QString& text)
{
    static const QRegularExpression pattern(QStringLiteral("^\\s*(\\d{1,2})(?:\\s*[:.h]?\\s*(\\d{2}))?\\s*$"));
    const auto found = pattern.match(text);
    return found.hasMatch() ? QTime(found.captured(1).toInt(), found.captured(2).toInt()) : QTime();
}

PlanDialog::PlanDialog(const CourseInfo& course, const DayPlan& plan, QWidget* parent)
    : QDialog(parent)
    , m_model(new PlanModel(course.labs(), plan, this))
{
    constexpr int margin = 22, widthInChars = 66, heightInChars = 41;
    setObjectName(QStringLiteral("planDay"));
    setWindowTitle(tr("Plan the day"));
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(margin, 18, margin, 16);
    column->setSpacing(12);
    column->addWidget(makeHeader());
    auto* row = new QHBoxLayout;
    row->setSpacing(18);
    row->addWidget(makeExerciseList(course), 5);
    row->addWidget(makePlan(), 6);
    column->addLayout(row, 1);
    auto* footer = new QHBoxLayout;
    m_summaryLabel = makePlainLabel({}, "muted", this);
    m_summaryLabel->setObjectName(QStringLiteral("planSum"));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    auto* save = buttons->addButton(tr("&Save the plan"), QDialogButtonBox::AcceptRole);
    save->setObjectName(QStringLiteral("savePlan"));
    setLook(save, "kind", QStringLiteral("primary"));
    footer->addWidget(m_summaryLabel, 1);
    footer->addWidget(buttons);
    column->addLayout(footer);
    connect(buttons, &QDialogButtonBox::accepted, this, &PlanDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(m_model, &PlanModel::moved, this, [this](int index) { editPlan({}, index); });
    m_course->setText(plan.course);
    m_start->setText(plan.start.toString(QStringLiteral("HH:mm")));
    editPlan({}, plan.next());
    const auto sizeMax = parent ? parent->size() * 0.96 : QSize(widthInChars, heightInChars) * Theme::letter();
    resize((QSize(widthInChars, heightInChars) * Theme::letter()).boundedTo(sizeMax));
}

QWidget* PlanDialog::makeHeader()
{
    auto* box = new QWidget(this);
    auto* row = new QHBoxLayout(box);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(10);
    m_course = new QLineEdit(box);
    m_course->setObjectName(QStringLiteral("planCourse"));
    m_course->setMaxLength(int(classroom::courseBytesMax) / 2);
    m_course->setPlaceholderText(tr("name of the course, for the wall and the certificates"));
    m_start = new QLineEdit(box);
    m_start->setObjectName(QStringLiteral("planStart"));
    m_start->setMaximumWidth(6 * Theme::letter());
    connect(m_start, &QLineEdit::textEdited, this, [this](const QString& text) {
        const auto start = parseTimeOfDay(text);
        setLook(m_start, "state", start.isValid() ? QString() : QStringLiteral("wrong"));
        if (start.isValid())
            editPlan([start](DayPlan& plan) { plan.start = start; }, this->selectedRow());
    });
    const auto addField = [&](const QString& name, QLineEdit* field, int stretch) {
        auto* label = new QLabel(name, box);
        label->setBuddy(field);
        row->addWidget(label);
        row->addWidget(field, stretch);
    };
    addField(tr("&Course"), m_course, 1);
    addField(tr("S&tart"), m_start, 0);
    return box;
}

QWidget* PlanDialog::makeExerciseList(const CourseInfo& course)
{
    auto* box = makeCardBox(this);
    auto* boxLayout = new QVBoxLayout(box);
    boxLayout->setContentsMargins(2, 10, 2, 2);
    if (!course.tracks.isEmpty()) {
        auto* top = new QHBoxLayout;
        top->setContentsMargins(12, 0, 12, 4);
        top->addWidget(makeTrackChooser(course, box));
        boxLayout->addLayout(top);
    }
    auto* scroll = makeVerticalScrollArea(box);
    auto* page = new QWidget(scroll);
    auto* column = new QVBoxLayout(page);
    column->setContentsMargins(14, 0, 8, 8);
    column->setSpacing(2);
    for (const auto& chapter : course.chapters) {
        column->addWidget(makeLineLabel(chapter.title, "section", page));
        for (const auto& lab : chapter.labs) {
            if (!lab.isExercise()) {
                auto* broken = makePlainLabel(planTitle({.lab = lab.id}, chapter.labs), "error", page);
                broken->setToolTip(lab.error);
                column->addWidget(broken);
                continue;
            }
            auto* choice =
                new CheckBox(sanitizeLabel(tr("%1 (%2 min)").arg(lab.title, QString::number(lab.minutes))), page);
            choice->setObjectName(QStringLiteral("plan-") + lab.id);
            connect(choice, &QCheckBox::clicked, this, [this, lab](bool on) { setPlanned(lab, on); });
            m_labCheckBoxes[lab.id] = choice;
            column->addWidget(choice);
        }
        column->addSpacing(8);
    }
    column->addStretch(1);
    scroll->setWidget(page);
    boxLayout->addWidget(scroll);
    return box;
}

/// Creates the combo box that offers each day of each course track as a plan template.
QWidget* PlanDialog::makeTrackChooser(const CourseInfo& course, QWidget* parent)
{
    auto* trackCombo = new ComboBox(parent);
    trackCombo->setObjectName(QStringLiteral("planWay"));
    trackCombo->setAccessibleName(tr("Ways through the course"));
    trackCombo->addItem(tr("Start from a ready plan…"));
    QList<QList<TrackInfo::Item>> days;
    for (const auto& track : course.tracks) {
        for (int day = 1; day <= track.days.size(); ++day)
            trackCombo->addItem(
                track.days.size() == 1 ? track.title : tr("%1, day %2").arg(track.title, QString::number(day)));
        days << track.days;
    }
    connect(trackCombo, &QComboBox::activated, this, [this, days](int index) {
        if (index > 0)
            editPlan([&](DayPlan& plan) { applyTrackDay(days[index - 1], plan); }, m_model->plan().next());
    });
    return trackCombo;
}

QWidget* PlanDialog::makePlan()
{
    auto* box = new QWidget(this);
    auto* column = new QVBoxLayout(box);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(10);
    auto* card = makeCardBox(box);
    auto* inside = new QVBoxLayout(card);
    inside->setContentsMargins(4, 4, 4, 4);
    m_table = new QTableView(card);
    m_table->setObjectName(QStringLiteral("planTable"));
    m_table->setAccessibleName(tr("Plan of the day"));
    configureRowTable(*m_table);
    m_table->setModel(m_model);
    m_table->setDragDropMode(QAbstractItemView::InternalMove);
    m_table->setDragDropOverwriteMode(false);
    m_table->setDropIndicatorShown(true);
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    m_table->horizontalHeader()->setSectionResizeMode(PlanModel::Title, QHeaderView::Stretch);
    m_table->horizontalHeader()->setSectionsClickable(false);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &PlanDialog::refresh);
    inside->addWidget(m_table);
    column->addWidget(card, 1);
    column->addWidget(makeTools());
    return box;
}

/// Creates the controls that edit the selected row, and the button that adds a break.
QWidget* PlanDialog::makeTools()
{
    auto* box = new QWidget(this);
    auto* row = new QHBoxLayout(box);
    row->setContentsMargins(0, 0, 0, 0);
    row->setSpacing(8);
    m_minutes = new Stepper(box);
    m_minutes->setObjectName(QStringLiteral("planMinutes"));
    m_minutes->setAccessibleName(tr("Minutes"));
    m_minutes->setToolTip(tr("Minutes"));
    m_minutes->setRange(1, DayPlan::minutesMax);
    connect(m_minutes, &QSpinBox::valueChanged, this, [this](int minutes) {
        editPlan([&](DayPlan& plan) { plan.setMinutes(this->selectedRow(), minutes); }, this->selectedRow());
    });
    m_up = makeIconButton(box, "planUp", tr("Earlier"), QStringLiteral("Alt+↑"));
    m_down = makeIconButton(box, "planDown", tr("Later"), QStringLiteral("Alt+↓"));
    m_up->setShortcut(QKeySequence(Qt::ALT | Qt::Key_Up));
    m_down->setShortcut(QKeySequence(Qt::ALT | Qt::Key_Down));
    const auto updateIcons = [this] {
        m_up->setIcon(symbolIcon(Symbol::Up, Theme::instance().colors().text));
        m_down->setIcon(symbolIcon(Symbol::Down, Theme::instance().colors().text));
    };
    connect(&Theme::instance(), &Theme::changed, this, updateIcons);
    updateIcons();
    connect(m_up, &QToolButton::clicked, this, [this] { moveSelectedItem(-1); });
    connect(m_down, &QToolButton::clicked, this, [this] { moveSelectedItem(1); });
    m_remove = new QPushButton(tr("&Remove"), box);
    m_remove->setObjectName(QStringLiteral("planRemove"));
    connect(m_remove, &QPushButton::clicked, this,
        [this] { editPlan([this](DayPlan& plan) { plan.remove(this->selectedRow()); }, this->selectedRow()); });
    auto* addBreak = new QPushButton(tr("Add a &break"), box);
    addBreak->setObjectName(QStringLiteral("planBreak"));
    connect(addBreak, &QPushButton::clicked, this, [this] {
        // Insert after the selected row.
        const int index = std::min(this->selectedRow() + 1, m_model->rowCount());
        editPlan(
            [index](DayPlan& plan) {
                plan.add({.minutes = breakMinutes});
                plan.move(int(plan.items().size()) - 1, index);
            },
            index);
    });
    for (auto* widget : std::initializer_list<QWidget*>{m_minutes, m_up, m_down, m_remove})
        row->addWidget(widget);
    row->addStretch(1);
    row->addWidget(addBreak);
    return box;
}

int PlanDialog::selectedRow() const { return m_table->currentIndex().row(); }

void PlanDialog::setPlanned(const LabInfo& lab, bool isPlanned)
{
    if (isPlanned)
        return editPlan([&](DayPlan& plan) { plan.add({.lab = lab.id, .minutes = lab.minutes}); }, m_model->rowCount());
    const auto& items = m_model->plan().items();
    const auto found = std::ranges::find(items.begin() + m_model->plan().next(), items.end(), lab.id, &PlanItem::lab);
    editPlan([index = int(found - items.begin())](DayPlan& plan) { plan.remove(index); }, selectedRow());
}

void PlanDialog::moveSelectedItem(int offset)
{
    int to = selectedRow();
    editPlan([&](DayPlan& plan) { to = plan.move(to, to + offset); }, to);
    editPlan({}, to);
}

void PlanDialog::editPlan(const std::function<void(DayPlan&)>& command, int row)
{
    if (command)
        m_model->change(command);
    m_table->setCurrentIndex(
        m_model->index(std::clamp(row, 0, std::max(0, m_model->rowCount() - 1)), PlanModel::Title));
    refresh();
}

void PlanDialog::refresh()
{
    const auto& plan = m_model->plan();
    const auto& items = plan.items();
    for (auto lab = m_labCheckBoxes.cbegin(); lab != m_labCheckBoxes.cend(); ++lab) {
        const auto found = std::ranges::find(items, lab.key(), &PlanItem::lab);
        lab.value()->setChecked(found != items.end());
        lab.value()->setEnabled(found == items.end() || !found->begunAt.isValid());
    }
    const int index = selectedRow();
    const bool isEditable = index >= plan.next() && index < items.size();
    m_up->setEnabled(isEditable && index > plan.next());
    m_down->setEnabled(isEditable && index + 1 < items.size());
    m_remove->setEnabled(isEditable);
    m_minutes->setEnabled(index >= 0);
    if (index >= 0) {
        const QSignalBlocker blocker(m_minutes);
        m_minutes->setValue(items[index].minutes);
    }
    const auto now = QDateTime::currentDateTime();
    const auto exercises = std::ranges::count_if(items, [](const PlanItem& item) { return !item.isBreak(); });
    m_summaryLabel->setText(items.isEmpty() ? tr("Choose exercises on the left.")
                                            : tr("Exercises: %1. The day ends at %2.")
                                                  .arg(exercises)
                                                  .arg(plan.end(now).time().toString(QStringLiteral("HH:mm"))));
    if (std::ranges::any_of(items.mid(plan.next()), [this](const PlanItem& item) { return m_model->isMissing(item); }))
        m_summaryLabel->setText(m_summaryLabel->text() + u' ' + tr("A lab of this plan is missing or has an error."));
}

DayPlan PlanDialog::plan() const
{
    auto plan = m_model->plan();
    plan.course = m_course->text().trimmed();
    return plan;
}

void PlanDialog::accept()
{
    if (parseTimeOfDay(m_start->text()).isValid())
        return QDialog::accept();
    m_start->setFocus();
    m_start->selectAll();
}

} // namespace halab::app
