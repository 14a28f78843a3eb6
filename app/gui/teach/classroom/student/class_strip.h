#pragma once

#include <QFrame>
#include <QStringList>

#include <string>

class QGridLayout;
class QPushButton;

namespace halab::app {

class StudentSession;
class ElidedLabel;
class WrapLabel;

/// The student's status bar at the top of the window, with their seat number and name and the teacher's messages. After
/// a restart or crash it offers to rejoin the class. It never takes the focus.
class ClassStrip : public QFrame {
    Q_OBJECT

public:
    explicit ClassStrip(StudentSession& session, QWidget* parent = nullptr);

    /// Returns the teacher's messages that are shown, or an empty string.
    QString message() const;

Q_SIGNALS:
    void renameRequested();
    /// Emitted when the student wants to join the class as a new participant, under another name.
    void newSeatRequested();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QFrame* makeMessageCard();
    void refresh();
    void updateLayout();
    void clearMessages();
    void addMessage(const QString& text);

    StudentSession& m_session;
    QStringList m_unreadMessages;
    std::string m_messagesExercise; ///< The exercise to which the unread messages refer.
    QString m_announcedNotice; ///< The notice last announced to screen readers.
    QGridLayout* m_grid;
    ElidedLabel* m_seatLabel;
    WrapLabel* m_notice;
    QPushButton* m_openTaskButton;
    QPushButton* m_newSeatButton;
    QPushButton* m_renameButton;
    QPushButton* m_rejoinButton;
    QPushButton* m_leaveButton;
    QFrame* m_messageCard = nullptr;
    WrapLabel* m_message = nullptr;
};

} // namespace halab::app
