#pragma once

#include "gui/learn/course/action_card.h"
#include "gui/learn/course/lab_info.h"

namespace halab::app {

/// Describes the track that is selected on the start page, and offers it as a talk.
class TrackCard : public ActionCard {
    Q_OBJECT

public:
    explicit TrackCard(QWidget* parent);

    /// Shows `track` with the student's stored progress, or hides the card if the track is empty.
    void setTrack(const TrackInfo& track, const QList<LabInfo>& labs);

Q_SIGNALS:
    /// `firstLabId` is empty to begin with the title.
    void presentRequested(const QString& trackId, const QString& firstLabId);
    void slidesRequested(const QString& trackId);

private:
    void fillBeginMenu(QMenu& menu);

    QString m_trackId;
    QList<LabInfo> m_labs; ///< Those of the track, in its order.
};

} // namespace halab::app
