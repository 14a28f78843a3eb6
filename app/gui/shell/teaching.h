#pragma once

// Coordinates the window's teaching features: presenting a lab on a projector, hosting a class, and joining one as a
// student.

#include "classroom/messages.h"
#include "host/address.h"
#include "lab/saved_run.h"

#include <QList>
#include <QObject>
#include <QString>
#include <QStringList>

#include <functional>
#include <optional>
#include <string>

namespace halab::app {

class ClassHost;
class ClassPage;
class StudentSession;
class CourseDay;
class TalkRoom;
class TeacherStrip;
class LabController;
class LabOpener;
class PresentationLauncher;
class PresentationWindows;
class WindowPages;
struct InterruptedClass;
struct LabInfo;

class Teaching : public QObject {
    Q_OBJECT

public:
    Teaching(LabController& controller, WindowPages& pages, LabOpener& labs);
    ~Teaching() override;

    /// Presents the open lab, or the selection of the start page. If the teacher's class page
    /// is shown, instead toggles the projector view that the students see while they work.
    void present();
    void endPresentation();
    PresentationLauncher& presentations() const { return *m_presentations; }
    /// Returns the windows of the running presentation, or nullptr if no presentation is running.
    PresentationWindows* stage() const;

    /// Asks the teacher for a network address and starts hosting a class on it. The class works on the open exercise,
    /// or else on the next exercise. If a class is already open, only shows that class.
    void openClass();
    /// Closes the class, if one is open, and calls `then`. Asks for confirmation first if results would be lost.
    void closeClass(const std::function<void()>& then);
    bool hasUnsavedResults() const;
    /// Joins a class as a student. Normally shows a dialog for the address and the student's name. There is no dialog
    /// if a student on this machine joined the class at `address` earlier and can rejoin. The browser tab that joined
    /// then rejoins at once, and any other tab offers to rejoin.
    void joinClass(const QString& address = {});
    /// Returns the object that hosts the teacher's class, or nullptr if no class has been opened yet.
    ClassHost* classHost() const { return m_classHost; }
    ClassPage* page() const { return m_page; }
    StudentSession* studentSession() const { return m_studentSession; }
    CourseDay& day() const { return *m_day; }
    /// Starts `lab` for the whole class. Asks for confirmation first if there is a problem with sending it to the
    /// students.
    void beginExercise(const LabInfo& lab);
    /// Creates the student's and the teacher's status bars, which go above the pages. Call it only once.
    QList<QWidget*> makeStrips(QWidget* parent);

private:
    void makePage();
    void onPresentationStarted();
    /// Returns the window that the teacher is looking at, which may be that of a presentation.
    QWidget* dialogParent() const;
    /// Asks for the address on which to host the class, then opens it. Resumes `interrupted` if given.
    void askForAddress(const std::optional<InterruptedClass>& interrupted);
    /// Opens the class at `address`. An interrupted class gets its results back, and returns to its slide.
    Status hostClass(const SocketAddress& address, const LabInfo& lab, const classroom::ClassTask& task,
        const std::string& bundle, const std::optional<InterruptedClass>& interrupted);
    void discardInterruptedClass();
    void storeTalkPosition();
    void showJoinDialog(const QString& address, const QString& name);
    /// Returns the exercise with which a new class starts. Prefers the open exercise, then the next exercise in the
    /// day's plan, then the next exercise in the course.
    LabInfo firstExercise() const;
    /// Returns the labs available to the class: all labs on the start page, the open lab, and the external labs that
    /// the class has used.
    QList<LabInfo> exercises() const;
    using TaskReadyCallback = std::function<void(const classroom::ClassTask& task, const std::string& bundle)>;
    /// Builds the class's task and the bundle of lab files for the students, and passes both to `then`.
    void prepareTask(const LabInfo& lab, const QString& timing, std::uint64_t incident, const TaskReadyCallback& then);
    std::uint64_t openIncidentOf(const LabInfo& lab) const;
    void assignExercise(const LabInfo& lab, std::uint64_t incident);
    void showClass();
    void updateTeacherStrip();
    /// Updates the class's list of exercises and checks whether the current lab's files have changed.
    void refreshLabs();
    void resendExercise();
    void chooseExercise();
    /// Opens the exercise that the teacher has assigned. Resumes `run` if it has finished steps. Otherwise starts at
    /// `step`.
    void openTask(const QString& lab, const QString& timing, int step, const lab::SavedRun& run, quint64 incident);

    LabController& m_controller;
    WindowPages& m_pages;
    LabOpener& m_labs;
    StudentSession* m_studentSession;
    PresentationLauncher* m_presentations;
    bool m_returnsToClass = false; ///< The presentation was started on the class page.
    QStringList m_labFolders; ///< See ClassContext.
    ClassHost* m_classHost = nullptr;
    ClassPage* m_page = nullptr;
    TalkRoom* m_room = nullptr;
    TeacherStrip* m_teacherStrip = nullptr;
    CourseDay* m_day;
};

} // namespace halab::app
