#pragma once

#include "gui/views/accessibility/teller.h"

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
    void add(const lab::EventBatch& events);
    /// Queues a message that comes from the window rather than from the lab.
    void say(const QString& sentence);
    void clear();

    Verbosity verbosity() const { return m_teller.verbosity(); }
    void setVerbosity(Verbosity verbosity); ///< Also saves the choice in QSettings.
    QString last() const { return accessibleName(); }

Q_SIGNALS:
    void said(const QString& text);

private:
    void queue(const QStringList& sentences);
    void speak();

    Teller m_teller;
    QStringList m_waiting;
    /// The pending sentences that come from the guide. They take priority if there are too many.
    QStringList m_ofGuide;
    QTimer m_breath; ///< Combines sentences that arrive close together into one announcement.
};

} // namespace halab::app
