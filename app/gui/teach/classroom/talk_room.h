#pragma once

#include "classroom/audience.h"
#include "gui/teach/present/scene_frame.h"

#include <QDateTime>
#include <QMap>
#include <QObject>
#include <QPointer>

#include <functional>

namespace halab::app {

class ClassHost;
class Presenter;

/// Connects a presentation with the class. The audience gets each scene's caption and question. The projector gets the
/// address, the votes, and the progress of an exercise that the talk has handed over.
class TalkRoom : public QObject {
    Q_OBJECT

public:
    /// Returns the name by which the class knows the lab in `folder`.
    using LabNamer = std::function<QString(const QString& folder)>;

    TalkRoom(ClassHost& classHost, LabNamer nameLab, QObject* parent);

    /// Follows `presenter` for as long as it exists.
    void follow(Presenter& presenter);
    /// Lets each page "Your turn" start its exercise again. Otherwise it does so only once.
    void forgetAssignments() { m_assignmentEnds.clear(); }
    /// Shows or hides the address on the current scene.
    void toggleAddress();

Q_SIGNALS:
    /// Asks to start the lab in `folder` for the class.
    void exerciseRequested(const QString& folder);

private:
    void onSceneChanged();
    void refresh();
    void beginAssignment(const TalkAssignment& assignment);
    std::string labNameOf(const QString& folder);
    classroom::AudienceScreen screenOf(const SceneFrame& frame);
    RoomNotice noticeFor(const SceneFrame& frame);
    QStringList assignmentStatus(const QString& folder);
    QMap<QString, int> countVotes();

    ClassHost& m_classHost;
    LabNamer m_nameLab;
    QPointer<Presenter> m_presenter;
    QMap<QString, QString> m_labNames; ///< By folder.
    QMap<QString, QDateTime> m_assignmentEnds; ///< By folder, for the exercises that the talk has started.
    bool m_hasTalkBegun = false; ///< In this class.
    bool m_showsAddress = false; ///< The teacher has asked for it on this scene.
};

} // namespace halab::app
