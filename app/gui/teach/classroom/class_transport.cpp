#include "gui/teach/classroom/class_transport.h"

#include "classroom/messages.h"

#include <QNetworkAccessManager>
#include <QNetworkReply>
#include <QNetworkRequest>
#include <QObject>
#include <QUrl>

#include <chrono>
#include <memory>
#include <utility>

namespace halab::app {

namespace {

constexpr qint64 responseBytesMax = 2 * qint64(classroom::bodyBytesMax);

/// A request in progress, which is aborted on destruction. Uses deleteLater(), because the reply may still be emitting
/// a signal.
class PendingClassRequest final : public Pending {
public:
    PendingClassRequest(QNetworkReply* reply, classroom::ClassTransport::ResponseCallback onResponse)
        : m_reply(reply)
        , m_onResponse(std::move(onResponse))
    {
        QObject::connect(
            reply, &QNetworkReply::downloadProgress, &m_connectionContext, [reply](qint64 received, qint64) {
                if (received > responseBytesMax)
                    reply->abort();
            });
        QObject::connect(reply, &QNetworkReply::finished, &m_connectionContext, [this] { finish(); });
    }
    ~PendingClassRequest() override
    {
        QObject::disconnect(m_reply, nullptr, &m_connectionContext, nullptr);
        m_reply->abort();
        m_reply->deleteLater();
    }
    PendingClassRequest(const PendingClassRequest&) = delete;
    PendingClassRequest& operator=(const PendingClassRequest&) = delete;

private:
    void finish()
    {
        const auto onResponse = std::move(m_onResponse); // the callback may destroy this object
        const int status = m_reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
        const bool isComplete = m_reply->error() != QNetworkReply::OperationCanceledError;
        if (status >= 100 && status < 600 && isComplete)
            return onResponse(classroom::ClassTransport::Response{
                .status = status, .body = m_reply->read(responseBytesMax).toStdString()});
        onResponse(fail(ErrorKind::Network, m_reply->errorString().toStdString()));
    }

    QNetworkReply* m_reply;
    classroom::ClassTransport::ResponseCallback m_onResponse;
    QObject m_connectionContext;
};

QNetworkRequest makeClassRequest(const Endpoint& server, const char* path)
{
    QUrl url;
    url.setScheme(QStringLiteral("http"));
    url.setHost(QString::fromStdString(server.host));
    url.setPort(server.port);
    url.setPath(QString::fromLatin1(path));
    QNetworkRequest request(url);
    request.setHeader(QNetworkRequest::ContentTypeHeader, QStringLiteral("application/json"));
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    request.setTransferTimeout(int(std::chrono::milliseconds{classroom::responseTimeout}.count()));
    return request;
}

} // namespace

classroom::ClassTransport makeClassTransport(Host& host, const Endpoint& server)
{
    const auto network = std::make_shared<QNetworkAccessManager>();
    const auto post = [network, server](const char* path, const std::string& body,
                          classroom::ClassTransport::ResponseCallback onResponse) {
        auto* reply = network->post(makeClassRequest(server, path), QByteArray::fromStdString(body));
        return Call(std::make_unique<PendingClassRequest>(reply, std::move(onResponse)));
    };
    return {.clock = host.clock(), .random = host.random(), .post = post};
}

} // namespace halab::app
