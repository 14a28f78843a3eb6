#pragma once

#include "gui/views/accessibility/announcement_builder.h"

#include <QTimer>
#include <QWidget>

namespace halab::app {

/// An invisible widget that announces lab events to a screen reader as they happen, without taking the focus.
class Announcer : public QWidget {
    Q_OBJECT

public:
    /// Maximum number of sentences per announcement. Any further ones are only counted, as a listener could not follow
    /// them.
    static constexpr int sentencesMax = 4;

    explicit Announcer(QWidget* parent);

    void showSnapshot(const lab::SnapshotPtr& snapshot);
    void addEvents(const lab::EventBatch& events);
    /// Queues a message that comes from the window rather than from the lab.
    void announce(const QString& sentence);
    void clear();

    AnnouncementVerbosity verbosity() const { return m_builder.verbosity(); }
    /// Sets how much is announced to the screen reader, and saves the choice in QSettings.
    void setVerbosity(AnnouncementVerbosity verbosity);
    QString lastAnnouncement() const { return accessibleName(); }

Q_SIGNALS:
    void announced(const QString& text);

private:
    void enqueue(const QStringList& sentences);
    void flushPending();

    AnnouncementBuilder m_builder;
    QStringList m_pendingSentences;
    /// The sentences from the exercise guide that are waiting to be announced to screen readers. If too many sentences
    /// are waiting, the guide's sentences take priority.
    QStringList m_guideSentences;
    QTimer m_batchTimer; ///< Combines sentences that arrive close together into one announcement.
};

} // namespace halab::app
