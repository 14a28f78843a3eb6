#pragma once

#include "common/incident_texts.h"
#include "exercise/snapshot.h"
#include "lab/session.h"

#include <QByteArray>
#include <QObject>
#include <QString>

#include <functional>

namespace halab::app {

/// What a view can ask of the lab that it shows. As it stands here nobody answers: the run is over, as that of a
/// recording. LabController asks a lab that runs.
class LabAccess : public QObject {
    Q_OBJECT

public:
    using QObject::QObject;

    /// Status 0: it could not be had, body says why.
    struct Answer {
        int status = 0;
        QByteArray body;
    };
    struct Request {
        QString node;
        QByteArray method = "GET", target, body;
        QByteArray contentType = "application/json"; ///< where there is a body
        Duration timeout = std::chrono::seconds{10}; ///< of the lab's time
    };

    /// One request to a node's public HTTP API. The answer comes on the window's thread, unless `context` is gone by
    /// then. Returns the request's number, for cancel().
    virtual quint64 request(const Request&, QObject* /*context*/, std::function<void(const Answer&)> /*done*/)
    {
        return 0;
    }
    void request(const QString& node, const QByteArray& method, const QByteArray& target, const QByteArray& body,
        QObject* context, std::function<void(const Answer&)> done)
    {
        request({.node = node, .method = method, .target = target, .body = body}, context, std::move(done));
    }
    /// Closes the request's connection, by which the node learns of it. From here on its answer does not come.
    virtual void cancel(quint64 /*request*/) { }

    /// The files and flags that a node has, and those that the lab gave it.
    virtual void settings(
        const QString& /*node*/, QObject* /*context*/, std::function<void(const lab::NodeSettings&)> done)
    {
        done({});
    }
    virtual void perform(const lab::LabCommand&) { }
    /// An exercise may wait until a page is opened.
    virtual void noteOpened(const QString& /*what*/) { }

    virtual const lab::SessionOptions& options() const
    {
        static const lab::SessionOptions none;
        return none;
    }
    virtual lab::SnapshotPtr snapshot() const { return {}; }
    virtual bool isPaused() const { return false; }
    bool hasOpenIncident() const { return snapshot() && snapshot()->guide.hasOpenIncident(); }
    /// Call this before opening a tool that would find the cause of an incident. Returns true, and tells the user, if
    /// the tool must stay closed.
    bool refuseDuringIncident()
    {
        if (hasOpenIncident())
            Q_EMIT refused(QString::fromStdString(closedDuringIncidentText()));
        return hasOpenIncident();
    }

Q_SIGNALS:
    void snapshotChanged(const halab::lab::SnapshotPtr& snapshot);
    void refused(const QString& message); ///< a verb could not be done
};

} // namespace halab::app
