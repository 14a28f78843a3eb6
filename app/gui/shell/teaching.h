#pragma once

// The window in front of a class: a lab on the projector, the class itself, and the seat in somebody else's.

#include "classroom/kept_class.h"
#include "lab/saved_run.h"

#include <QList>
#include <QObject>
#include <QString>

#include <functional>
#include <optional>
#include <string>

namespace halab::app {

class ClassDesk;
class ClassPage;
class ClassSeat;
class CourseDay;
class DeskStrip;
class LabController;
class LabOpener;
class Stage;
class WindowPages;
struct LabInfo;

class Teaching : public QObject {
    Q_OBJECT

public:
    Teaching(LabController& controller, WindowPages& pages, LabOpener& labs);
    ~Teaching() override;

    /// The open lab on a projector, sentence by sentence (gui/teach/present/stage.h); from the class's page what the
    /// class has to see while it works.
    void present();
    void endPresentation();
    Stage* stage() const { return m_stage; } ///< null while nothing is presented

    /// A class that students join, with the open exercise or the next one; asks on which address.
    void openClass();
    /// Asks first where results would be lost.
    void closeClass(const std::function<void()>& then);
    bool isUnsaved() const; ///< results of a class
    /// Joins somebody else's class; asks for a name, and without a place for that, too. With the place of a
    /// class in which this machine has a seat it asks nothing: the tab's own seat is taken again, another is offered.
    void joinClass(const QString& place = {});
    ClassDesk* desk() const { return m_desk; } ///< null before a class was opened
    ClassPage* page() const { return m_page; }
    ClassSeat* seat() const { return m_seat; }
    CourseDay& day() const { return *m_day; }
    /// For the whole class. Asks first where students cannot get it.
    void beginExercise(const LabInfo& lab);
    /// The student's and the teacher's bar, for above the pages. Once.
    QList<QWidget*> makeStrips(QWidget* parent);

private:
    void makePage();
    void askForAddress(const std::optional<classroom::KeptClass>& before);
    void askForSeat(const QString& place, const QString& name);
    LabInfo firstExercise() const;
    QList<LabInfo> exercises() const;
    using Ready = std::function<void(const classroom::Task& task, const std::string& parcel)>;
    void prepare(const LabInfo& lab, const QString& timing, const Ready& then);
    void showClass();
    void showStrip();
    void lookAtLabs();
    void sendAgain();
    void chooseExercise();
    void openTask(const QString& lab, const QString& timing, int step, const lab::SavedRun& run);

    LabController& m_controller;
    WindowPages& m_pages;
    LabOpener& m_labs;
    ClassSeat* m_seat;
    Stage* m_stage = nullptr;
    ClassDesk* m_desk = nullptr;
    ClassPage* m_page = nullptr;
    DeskStrip* m_strip = nullptr;
    CourseDay* m_day;
};

} // namespace halab::app
