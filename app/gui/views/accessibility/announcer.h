#pragma once

#include "gui/views/accessibility/teller.h"

#include <QTimer>
#include <QWidget>

namespace halab::app {

/// Says to a screen reader what happens, as it happens, and takes no focus for it. Nobody sees it.
class Announcer : public QWidget {
    Q_OBJECT

public:
    /// More at once are counted, not said: nobody could listen to them.
    static constexpr int sentencesMax = 4;

    explicit Announcer(QWidget* parent);

    void showSnapshot(const lab::SnapshotPtr& snapshot);
    void add(const lab::EventBatch& events);
    /// A message of the window's own.
    void say(const QString& sentence);
    void clear();

    Verbosity verbosity() const { return m_teller.verbosity(); }
    void setVerbosity(Verbosity verbosity); ///< kept for the next time
    /// What was said last.
    QString last() const { return accessibleName(); }

Q_SIGNALS:
    void said(const QString& text);

private:
    void queue(const QStringList& sentences);
    void speak();

    Teller m_teller;
    QStringList m_waiting;
    QStringList m_ofGuide; ///< those of them that are left out last
    QTimer m_breath; ///< what happens together is said together
};

} // namespace halab::app
