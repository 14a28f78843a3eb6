#include "gui/learn/course/course_accessible.h"

#include "gui/learn/course/chapter_card.h"
#include "gui/learn/course/exercise_row.h"

#include <QAccessibleWidget>

namespace halab::app {

namespace {

class ExerciseRowAccessible : public QAccessibleWidget {
public:
    explicit ExerciseRowAccessible(ExerciseRow* row)
        : QAccessibleWidget(row, QAccessible::ListItem)
        , m_row(row)
    {
    }

    QStringList actionNames() const override { return {pressAction(), setFocusAction()}; }
    void doAction(const QString& name) override
    {
        if (name == pressAction())
            m_row->click();
        else
            QAccessibleWidget::doAction(name);
    }

private:
    ExerciseRow* m_row; ///< The widget that this accessibility interface describes. The widget outlives the interface.
};

QAccessibleInterface* createCourseAccessible(const QString&, QObject* object)
{
    if (auto* row = qobject_cast<ExerciseRow*>(object))
        return new ExerciseRowAccessible(row);
    if (auto* card = qobject_cast<ChapterCard*>(object))
        return new QAccessibleWidget(card, QAccessible::List);
    return nullptr;
}

} // namespace

void installCourseAccessible()
{
    static const bool isInstalled = (QAccessible::installFactory(createCourseAccessible), true);
    Q_UNUSED(isInstalled);
}

} // namespace halab::app
