#include "gui/teach/classroom/class_line.h"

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

namespace class_line_detail {

constexpr qint64 answerBytesMax = 2 * qint64(classroom::bodyBytesMax);

/// A request in progress, which is aborted on destruction. Uses deleteLater(), because the reply may still be emitting
/// a signal.
class Question final : public Pending {
public:
    Question(QNetworkReply* reply, classroom::Line::Answered answered)
        : m_reply(reply)
        , m_answered(std::move(answered))
    {
        QObject::connect(reply, &QNetworkReply::downloadProgress, &m_listener, [reply](qint64 received, qint64) {
            if (received > answerBytesMax)
                reply->abort();
        });
        QObject::connect(reply, &QNetworkReply::finished, &m_listener, [this] { finish(); });
    }
    ~Question() override
    {
        QObject::disconnect(m_reply, nullptr, &m_listener, nullptr);
        m_reply->abort();
        m_reply->deleteLater();
    }
    Question(const Question&) = delete;
    Question& operator=(const Question&) = delete;

private:
    void finish()
    {
        const auto answered = std::move(m_answered); // the callback may destroy this object
        const int status = m_reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
        const bool isWhole = m_reply->error() != QNetworkReply::OperationCanceledError;
        if (status >= 100 && status < 600 && isWhole)
            return answered(
                classroom::Line::Answer{.status = status, .body = m_reply->read(answerBytesMax).toStdString()});
        answered(fail(ErrorKind::Network, m_reply->errorString().toStdString()));
    }

    QNetworkReply* m_reply;
    classroom::Line::Answered m_answered;
    QObject m_listener;
};

QNetworkRequest requestTo(const Endpoint& place, const char* path)
{
    QUrl url;
    url.setScheme(QStringLiteral("http"));
    url.setHost(QString::fromStdString(place.host));
    url.setPort(place.port);
    url.setPath(QString::fromLatin1(path));
    QNetworkRequest request(url);
    request.setHeader(QNetworkRequest::ContentTypeHeader, QStringLiteral("application/json"));
    request.setAttribute(QNetworkRequest::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    request.setTransferTimeout(int(std::chrono::milliseconds{classroom::answerWithin}.count()));
    return request;
}

} // namespace class_line_detail

classroom::Line classLine(Host& host, const Endpoint& place)
{
    using namespace class_line_detail;
    const auto network = std::make_shared<QNetworkAccessManager>();
    const auto post = [network, place](const char* path, const std::string& body, classroom::Line::Answered answered) {
        auto* reply = network->post(requestTo(place, path), QByteArray::fromStdString(body));
        return Call(std::make_unique<Question>(reply, std::move(answered)));
    };
    return {.clock = host.clock(), .random = host.random(), .post = post};
}

} // namespace halab::app
